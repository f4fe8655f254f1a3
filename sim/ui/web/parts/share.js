// The button "Share": a link that plays this run or shows this instant, or a file if the link would be too long.
"use strict";
{
  const longest = 8000; // chat programs cut longer links
  const dialog = document.body.appendChild(make("dialog", { id: "share-dialog" }));
  dialog.setAttribute("aria-labelledby", "share-title");
  dialog.onkeydown = (e) => e.stopPropagation(); // the page's shortcuts are not for the dialog

  function show(...children) {
    dialog.replaceChildren(tag("div", "", tag("div", "head", make("h2", { id: "share-title" }, app.say("Share this run")), button("quiet", () => dialog.close(), app.say("Close"))), ...children));
    if (!dialog.open) dialog.showModal();
    (dialog.querySelector(".primary") ?? dialog.querySelector("button")).focus();
  }

  function linkPart(address) {
    const field = make("input", { id: "share-address", readOnly: true, value: address, ariaLabel: app.say("Link"), onfocus: () => field.select() });
    const done = make("p", { ariaLive: "polite", className: "note" });
    const copyIt = async () => {
      try {
        await navigator.clipboard.writeText(address);
        done.textContent = app.say("Copied.");
      } catch {
        field.focus();
        done.textContent = app.say("The browser did not allow copying. The link is selected: copy it by hand.");
      }
    };
    return [tag("div", "row", field, button("primary", copyIt, app.say("Copy the link"))), done,
      location.protocol === "file:" && tag("p", "note", app.say("This page is on your disk. Others must add the part from # on to the address of their own copy."))];
  }

  // offer makes a link that plays, or with paused one that stands at the instant of the picture.
  async function offer(spec, rewritten = false, paused = false) {
    const now = app.result ? Math.round(app.at) : undefined, at = paused ? now : undefined;
    await app.files.library().catch(() => {}); // without it the link only lacks its preview
    const text = app.link.write(spec, at), size = new Blob([text]).size;
    if (size > app.files.most) return show(tag("p", "", app.say("These files are too large to share together. Download them one by one in the editor.")));
    const fragment = size <= app.link.most ? await app.link.fragment(spec, at) : null, address = app.link.page(JSON.parse(text).spec) + fragment;
    const fits = fragment && address.length <= longest, name = app.files.main(spec).split("/").pop().replace(/\.\w+$/, "") + ".sim.json";
    const file = Object.assign(button(fits ? "" : "primary", () => app.download(name, text), app.say("Save as a file")), { id: "share-file" });
    const pause = make("input", { type: "checkbox", id: "share-paused", checked: paused, onchange: () => offer(spec, rewritten, !paused).then(() => byId("share-paused").focus()) });
    show(tag("p", "", app.say(at === undefined ? "{main}, seed {seed}." : "{main}, seed {seed}, at {at}.", { main: app.files.main(spec), seed: spec.seed ?? 1, at: at === undefined ? "" : clock(at) }), " ",
      app.say(fragment?.startsWith("#scenario=") ? "The link only names the scenario." : "Your files and commands travel inside it. Nothing is uploaded.")),
      now !== undefined && tag("p", "", tag("label", "", pause, " ", app.say("Open at {at}, paused", { at: clock(now) }))),
      rewritten && tag("p", "note", app.say("Your files have secrets. What you share is this run as one file, with stand-ins for them, and without comments and variants.")),
      fits ? linkPart(address) : [tag("p", "", app.say("A link would be longer than 8 kB, and chat programs cut such links. Send this file instead. It opens with Edit, Open….")), file]);
  }

  async function share() {
    show(tag("p", "", app.say("The link comes when the run has finished…")));
    await play.caughtUp();
    if (!dialog.open) return;
    const spec = play.shown === play.now || play.edited ? app.spec : play.shown.spec; // the user may be looking at the earlier future
    if (stage.playing) stage.stop();
    const written = JSON.parse(app.link.write(spec)).spec;
    if (app.link.plain(written)) return offer(spec);
    try {
      const safe = await play.ask("share", { spec });
      return offer(safe.rewritten ? safe.spec : spec, safe.rewritten);
    } catch (error) {
      return show(tag("p", "warn", error.what ?? error.message));
    }
  }

  byId("bar-tools").append(Object.assign(button("", () => app.spec && share(), app.said("Share")), { id: "share-link" }));
}
