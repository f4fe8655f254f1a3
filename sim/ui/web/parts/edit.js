// The view "edit": the scenario and its manifests in tabs, their mistakes, and the link between steps and the time axis.
"use strict";
{
  const { files } = app, pane = byId("view-edit");
  const fields = new Map(); // by path: {holder, field, known}. Each file keeps its own undo
  const checker = simulator.worker(); // its own, so that a run does not hold up the underlines
  const tabs = make("div", { id: "edit-tabs", role: "tablist" }), texts = make("div", { id: "edit-texts", role: "tabpanel" });
  const verdict = make("p", { id: "edit-verdict", ariaLive: "polite" }), list = make("ul", { id: "edit-problems" }), hint = make("p", { id: "edit-hint", className: "note" });
  const unrun = make("span", { id: "edit-unrun", hidden: true }, app.said("The picture is from before your edit. Press Run."));
  let active = null;
  let opened = null; // the last answer of "open"
  let problems = [];
  let fresh = false; // whether the problems are about the present texts
  let mainPath = null;

  pane.append(make("div", { id: "edit-head" }, tabs, make("div", { id: "edit-tools" })), texts,
    make("div", { id: "edit-below" }, verdict, unrun, hint, list, make("div", { id: "edit-commands" })), make("div", { id: "edit-foot" }));

  // paths returns the files that get a tab. Before the simulator has read the scenario, the paths in its text stand in.
  function paths() {
    const named = (files.text(files.main()) ?? "").match(/\bmanifests\/[\w./-]{1,200}/g) ?? [], read = opened?.files.map((file) => file.path) ?? [];
    return [...new Set([files.main(), ...named, ...read, ...Object.keys(app.spec.files ?? {})])].filter((path) => files.text(path) !== undefined);
  }

  function drawTabs() {
    const focused = tabs.contains(document.activeElement);
    tabs.ariaLabel = app.say("Files");
    tabs.replaceChildren(...paths().map((path) => {
      const sign = (className, text, label) => make("span", { className, role: "img", ariaLabel: app.say(label), title: app.say(label) }, text);
      const tab = button("", () => select(path), tag("span", "name", path.split("/").pop()), files.differs(path) && sign("soft", "•", "differs from the library"),
        problems.some((p) => p.file === path && !p.warning) && sign("bad", "✕", "has mistakes"));
      return Object.assign(tab, { role: "tab", title: path, ariaSelected: path === active, tabIndex: path === active ? 0 : -1 });
    }));
    if (focused) tabs.querySelector("[tabindex='0']")?.focus();
  }

  tabs.onkeydown = (e) => {
    const all = paths(), at = all.indexOf(active), next = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[e.key];
    if (next === undefined) return;
    e.preventDefault();
    select(all.at(next % all.length));
  };

  function create(path) {
    const entry = { holder: texts.appendChild(tag("div")), known: files.text(path) };
    entry.made = editor.create(entry.holder, {
      text: entry.known, path, list: false,
      // Only the scenario has a schema.
      schema: path === files.main() && (() => simulator.ready ? checker.call("schema") : null),
      onChange: (text) => { if (!entry.following) files.write(path, entry.known = text); },
      onRun: () => app.run(),
      onPoint: (line) => pointAt(path, line),
    }).then((field) => {
      entry.field = field;
      follow(path, entry);
      if (fresh) field.show(problems);
      return field;
    }, (error) => {
      forget(path);
      app.status(error.message, "bad");
    });
    return entry;
  }

  // follow gives an editor the text that something else has put into the spec.
  function follow(path, entry) {
    const text = files.text(path);
    if (!entry.field || text === undefined || text === entry.known) return;
    entry.following = true;
    entry.field.set(entry.known = text);
    entry.following = false;
  }

  function forget(path) {
    const entry = fields.get(path);
    fields.delete(path);
    entry?.holder.remove();
    entry?.made.then((field) => field?.destroy());
  }

  // select shows a file, and resolves to its editor.
  function select(path) {
    active = path;
    if (!fields.has(path)) fields.set(path, create(path));
    for (const [other, { holder }] of fields) holder.hidden = other !== path;
    texts.ariaLabel = path;
    drawTabs();
    drawHint();
    app.emit("file", { path });
    return fields.get(path).made;
  }

  function drawHint() {
    const unread = opened && !opened.problems.length && !opened.files.some((file) => file.path === active) && !files.text(files.main()).includes(active);
    hint.replaceChildren(unread ? app.said("The scenario does not read this file. Add “- {path}” under “manifests:” in {main}.", { path: active, main: files.main() }) : "");
  }

  function drawProblems() {
    const mistakes = problems.filter((p) => !p.warning).length, known = paths();
    const text = !opened && !problems.length ? (simulator.ready ? "Checking…" : "Mistakes are shown once the simulator has arrived.")
      : mistakes > 1 ? "✕ {n} mistakes" : mistakes ? "✕ 1 mistake" : "✓ No mistakes";
    const said = app.say(text, { n: mistakes });
    if (verdict.textContent !== said) verdict.textContent = said; // or a screen reader repeats it after each word
    verdict.className = mistakes ? "bad" : opened ? "good" : "soft";
    list.replaceChildren(...editor.rows(problems, {
      where: (p) => p.start && known.includes(p.file) && `${p.file.split("/").pop()}:${p.start.line}`,
      go: async (p) => (await select(p.file))?.go(p.start.line, p.start.column + 1),
      fix: async (p) => fresh && (await select(p.file))?.fix(p),
    }));
  }

  const check = editor.patient(async (outdated) => {
    if (!simulator.ready || pane.hidden) return;
    const answer = await checker.call("open", { spec: app.spec }).catch((error) => ({ error }));
    if (outdated()) return;
    opened = answer.error ? null : answer;
    problems = opened ? editor.problems(opened) : answer.error.problems.length ? answer.error.problems : [{ what: answer.error.what }];
    fresh = true;
    for (const { field } of fields.values()) field?.show(problems);
    drawTabs();
    drawHint();
    drawProblems();
  });

  // refresh makes the view show app.spec. It does nothing while the view is hidden, so the editor is fetched only when it is needed.
  async function refresh() {
    fresh = false;
    if (pane.hidden || !app.spec) return;
    if (!window.library) await files.library().catch((error) => app.status(error.message, "bad"));
    if (!window.library) return;
    if (mainPath !== files.main()) {
      [mainPath, active, opened, problems] = [files.main(), null, null, []];
      [...fields.keys()].forEach(forget);
    }
    const known = paths();
    for (const [path, entry] of fields) {
      if (files.text(path) === undefined) forget(path);
      else follow(path, entry);
    }
    if (known.length) select(known.includes(active) ? active : known[0]);
    if (!opened) drawProblems();
    check();
  }

  // The lines of a step come from the last check, since the text may have changed after the run. Its instant comes from the run.
  function pointAt(path, line) {
    const step = opened?.steps.findLast((s) => s.file === path && s.line <= line && line <= s.lastLine);
    const at = step && app.result?.steps.find((s) => s.name === step.name)?.at;
    if (app.result) app.mark(at >= 0 ? at : null);
  }

  app.on("step", ({ step }) => {
    const here = step && opened?.steps.find((s) => s.name === step.name && s.file);
    for (const [path, { field }] of fields) {
      field?.mark(here?.file === path ? [{ line: here.line, endLine: here.lastLine }] : []);
      if (here?.file === path) field?.reveal(here.line);
    }
  });

  app.on("problems", async ({ problems: refused }) => {
    app.view("edit");
    await refresh();
    const first = refused.find((p) => p.start && files.text(p.file) !== undefined);
    if (first && window.library) (await select(first.file))?.go(first.start.line, first.start.column + 1);
  });

  // A narrow screen has no picture beside the editor, and whoever runs a scenario wants to see it.
  app.on("result", () => { if (!pane.hidden && byId("view-play").hidden && !play.edited) app.view("play"); });

  app.editor = { select, paths, get active() { return active; } };
  for (const event of ["spec", "change", "view"]) app.on(event, refresh);
  for (const event of ["spec", "change", "result"]) app.on(event, () => { unrun.hidden = !app.result || !play.edited; });
  app.on("language", () => { if (active) { drawTabs(); drawProblems(); } });
  simulator.addEventListener("ready", refresh);
}
