// Opening links, and keeping the address true. A stranger's own files are shown, and run only when the user asks.
"use strict";
{
  const { files, link } = app;
  const notices = [];
  let arrived = null; // {fragment, written} of the link that is open
  let asked = 0, reading = false;
  let refusal = null;
  let unrun = null; // the notice that a run makes untrue

  const tell = (tone, ...children) => notices[notices.push(app.notice(tone, ...children)) - 1];

  function withdraw() {
    for (const notice of notices.splice(0)) notice.remove();
  }

  // some quotes the beginning of a list. The editor has all of it.
  const some = (title, texts) => texts.length > 0 && tag("p", "quoted", app.said(title), " ",
    texts.slice(0, 4).flatMap((text) => [tag("code", "", text.length > 60 ? text.slice(0, 60) + "…" : text), " "]), texts.length > 4 && "+" + (texts.length - 4));

  function showForeign({ spec, at }) {
    const commands = [...spec.commands?.map((command) => command.line) ?? [], ...spec.set?.map((value) => "--set " + value) ?? []];
    app.open(spec, { run: false, at });
    app.view("edit");
    const run = Object.assign(button("primary", () => app.run({ at }), app.said("Run it")), { id: "link-run" });
    unrun = tell("warn", tag("p", "", tag("b", "", app.said("Someone shared this scenario. It has not been run.")), " ",
      app.said("A run stays inside this page, and cannot reach a real cluster.")),
      some("Their files:", Object.keys(spec.files ?? {})), some("Their commands:", commands), run);
  }

  // A run can end badly and still solve its task: the task may be to get an alert in time.
  function tellOfTask({ lesson, title, solved }) {
    const text = solved ? "Your run in the lesson “{title}”. It solves the task." : "Your run in the lesson “{title}”. The task is not solved yet.";
    tell("plain", app.said(text, { title }), " ", make("a", { href: `learn/${encodeURIComponent(lesson)}.html#task` }, app.said("Back to the task")));
  }

  // receive opens what read gives: a link's contents, or those of the file that stands in for a long link.
  app.receive = async (read, fragment = "") => {
    const mine = ++asked;
    try {
      const given = { foreign: !fragment, ...await read() }, main = files.main(given.spec);
      if (!Object.hasOwn(given.spec.files ?? {}, main)) {
        await files.library();
        if (main.includes("/") || !files.builtIn(main)) throw new Error("This link names a scenario that this version of sim does not have. Look under Scenarios.");
      }
      if (mine !== asked) return;
      if (!files.mayReplace()) return;
      if (given.foreign && !link.isTame(given.spec)) showForeign(given);
      else {
        app.open(given.spec, { at: given.at });
        app.view(app.view() === "edit" && !byId("view-play").hidden ? "edit" : "play");
      }
      arrived = { fragment, written: link.write(given.spec) };
      if (given.task) tellOfTask(given.task);
      if (given.version && given.version !== simulator.version) {
        tell("plain", app.said("This link was made with sim {theirs}, and this is sim {ours}. The run may differ.", { theirs: given.version, ours: simulator.version }));
      }
    } catch (error) {
      if (mine !== asked) return;
      if (!app.result && !Object.keys(app.spec.files ?? {}).length) app.view("library");
      refusal?.remove(); // the other notices stay, since what they are about stays open
      refusal = tell("bad", make("span", { role: "alert" }, app.said(error.message)));
    }
  };

  // The address names the run if it is the library's or the link's. The user's own text never gets there, since browsers store and sync addresses.
  function address() {
    if (!app.spec || reading) return;
    const fragment = arrived?.written === link.write(app.spec) ? arrived.fragment : link.plain(app.spec) ?? "";
    if ((location.hash || !isFirst(fragment)) && fragment !== location.hash) history.replaceState(null, "", location.pathname + location.search + fragment);
  }

  async function follow() {
    const fragment = location.hash;
    if (!link.isLink(fragment)) return;
    reading = true;
    await app.receive(() => link.read(fragment), fragment);
    reading = false;
    address();
  }

  // A link takes a moment to read. The first run must not play meanwhile, or it would pass for the link's result.
  // A link to the first run itself need not wait for the simulator.
  const isFirst = (fragment) => ["", "&version=" + encodeURIComponent(simulator.version)].some((more) => fragment === link.plain(firstRun.spec) + more);
  const waits = link.isLink(location.hash) && !isFirst(location.hash);
  document.body.classList.toggle("front", !waits);
  if (waits) app.open({ main: firstRun.spec.main, seed: "1" }, { run: false });
  app.on("opening", () => { withdraw(); arrived = null; });
  app.on("result", () => unrun?.remove());
  for (const event of ["spec", "change", "result"]) app.on(event, address);
  if (waits) app.on("start", follow);
  addEventListener("hashchange", follow);
}
