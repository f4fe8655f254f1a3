// Keeping scenarios in the browser, which happens only on request, and forgetting them.
"use strict";
{
  const { files } = app, prefix = "sim kept ";
  const box = make("input", { id: "edit-keep", type: "checkbox", autocomplete: "off" });
  let key = null; // under which each change of app.spec is stored

  function keys() {
    try { return Object.keys(localStorage).sort(); } catch { return []; } // local files may have no storage
  }

  function keepAs(name) {
    if (key && !name) files.endanger();
    key = name;
    files.kept = box.checked = name !== null;
  }

  function store() {
    if (!key) return;
    try {
      localStorage.setItem(key, app.link.write(app.spec));
    } catch {
      keepAs(null);
      app.notice("bad", app.said("The browser has no room for these files, so your last changes are not kept. Download the files instead."));
    }
  }

  box.onchange = () => {
    const name = prefix + files.main();
    if (key) localStorage.removeItem(key);
    const keeps = box.checked && (!keys().includes(name) || confirm(app.say("This browser already keeps a {name}. Replace it?", { name: files.main() })));
    keepAs(keeps ? name : null);
    store();
  };

  files.keptNames = () => keys().filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));

  files.openKept = (name) => {
    let kept;
    try { kept = app.link.parse(localStorage.getItem(prefix + name)); } catch { return void app.notice("bad", app.said("The kept copy of {name} cannot be read.", { name })); }
    if (!files.mayReplace()) return;
    app.open(kept.spec, { run: false });
    keepAs(prefix + name);
    app.view("edit");
  };

  // Other programs may share this origin, so only the site's own keys go.
  function forget() {
    if (!confirm(app.say("Forget the kept files, your work in the course, your settings, and what is open now?"))) return;
    keepAs(null);
    files.discard();
    for (const name of keys()) if (/^(sim[ -]|theme$|language$)/.test(name)) localStorage.removeItem(name);
    history.replaceState(null, "", location.pathname);
    location.reload();
  }

  byId("edit-foot").append(make("label", {}, box, " ", app.said("Keep in this browser")), app.said("Nothing that you type or open here leaves this page."),
    make("details", {}, tag("summary", "", app.said("Keys")), tag("dl", "", Object.entries({
      "Ctrl+Enter": "run", "Ctrl+Space": "complete", F1: "explain this key", F8: "next mistake", "Ctrl+.": "apply the fix", "Ctrl+F": "find and replace",
      "Ctrl+] Ctrl+[": "indent", Tab: "leave the editor",
    }).flatMap(([keys, does]) => [tag("dt", "", tag("kbd", "", keys)), tag("dd", "", app.said(does))]))));
  byId("foot-tools").append(Object.assign(button("quiet", forget, app.said("Forget everything")), { id: "forget" }));

  app.on("opening", () => keepAs(null));
  for (const event of ["spec", "change", "result"]) app.on(event, store);
  // Another tab has forgotten this scenario, so this one must not store it again.
  addEventListener("storage", (e) => { if (key && (e.key === key || e.key === null) && e.newValue === null) keepAs(null); });
  app.on("start", () => {
    const names = files.keptNames();
    if (!names.length || location.hash) return;
    const notice = app.notice("plain", app.said("Kept in this browser"), ": ",
      names.slice(0, 5).flatMap((name) => [button("linked", () => { notice.remove(); files.openKept(name); }, name), " "]));
  });
}
