// The futures of a scenario: running it, changing it at an instant, and undo. The other play-*.js draw what the global `play` has.
//
// A future is {spec, result, before, at}: a run, the future that it replaced if there was one, and the instant from which to watch it.
// The event "futures" follows each change of `play`, and "first" says that the page has opened with the run of first.js.
"use strict";
const play = (() => {
  const worker = simulator.worker(); // it keeps the recent recordings, so all questions about a run go to this one
  const done = [], undone = [];
  let working = null;
  let opened = null; // the spec that app.open was given
  let lastChange = null; // the promise of the latest command, run or seed that the user has asked for
  const changes = (f) => (...args) => lastChange = f(...args);

  const play = {
    shown: null, // now, or now.before
    comparison: null, // the answer of "compare", while the report shows both
    runs: [], // the variants of the scenario
    get now() { return done.at(-1) ?? null; },
    get canUndo() { return done.length > 1; },
    get canRedo() { return undone.length > 0; },
    get edited() { return app.spec.files !== play.now?.spec.files; }, // the editor has text that has not run yet
    ask: (name, args) => worker.call(name, { spec: play.shown?.spec, ...args }),
    version: () => worker.call("version"),
    job, caughtUp, look, compare, watch, act: changes(act), reseed: changes(reseed),
    undo: () => play.canUndo && move(done, undone, "Undone."),
    redo: () => play.canRedo && move(undone, done, "Redone."),
  };

  // job does work that takes time, with progress and Stop. It replaces the job before it, and gives null if it fails or is stopped.
  async function job(title, spec, work, fail = (error) => app.fail(error, spec)) {
    cancel();
    const mine = working = { title, part: null };
    const progress = ({ at, length, done, of }) => {
      if (of || !mine.counts) Object.assign(mine, { part: of ? done / of : at / length, counts: Boolean(of) });
      drawWork();
    };
    app.status(app.said(title.text, title));
    drawWork();
    try {
      const value = await work((name, args) => worker.call(name, args, progress));
      return working === mine ? value : null;
    } catch (error) {
      if (working === mine) error.stopped ? app.status(app.said("Stopped.")) : fail(error);
      return null;
    } finally {
      if (working === mine) working = null;
      drawWork();
    }
  }

  // caughtUp waits until the futures have all that the user has asked for. Without it a link would lack a command that still runs, and a job would end it.
  async function caughtUp() {
    for (let awaited = null; awaited !== lastChange;) await Promise.allSettled([awaited = lastChange]);
  }

  function cancel() {
    if (working) worker.stop();
    working = null;
  }

  function drawWork() {
    const part = simulator.ready ? working?.part : simulator.received / simulator.size;
    byId("work").hidden = !working;
    if (!working) byId("report").inert = false;
    byId("work").classList.toggle("waits", !simulator.ready);
    byId("work-text").textContent = !working ? "" : simulator.ready ? app.say(working.title.text, working.title) : app.say("Waiting for the simulator: {n}%", { n: Math.floor(100 * part) || 0 });
    Number.isFinite(part) ? byId("work-part").value = part : byId("work-part").removeAttribute("value");
  }
  simulator.addEventListener("change", drawWork);
  byId("stop").onclick = () => worker.stop();

  // The worker adds a chosen version of Kubernetes to the name of the variant. Here the two are apart, so that each can change alone.
  const versionless = (variant = "") => variant.split(", ").filter((part) => !part.startsWith("kubernetes=")).join(", ");
  const apart = (spec) => spec.kubernetes ? { ...spec, variant: versionless(spec.variant) } : spec;
  play.runOf = ({ variant }) => play.runs.find((run) => run.variant === variant) ?? play.runs.find((run) => versionless(run.variant) === variant);

  // futureOf keeps the files that the editor gave, so that `edited` can compare them by identity.
  const futureOf = (spec, result, before = null) => ({ spec: apart({ ...result.spec, files: spec.files }), result, before, at: result.from ?? parting(before, result) });

  // parting returns an instant just before the story differs from that of an earlier future.
  function parting(before, { page: { runs: [run] } }) {
    const other = run.moments.find((m) => before && !play.tells(before, m));
    return Math.max(run.start, (other?.at ?? 0) - second);
  }
  play.tells = (future, moment) => future.result.page.runs[0].moments.some((m) => m.at === moment.at && m.text === moment.text);

  // commit makes a future the present one. Text in the editor that has not run yet stays there.
  function commit(future, keepsText = play.now && play.edited) {
    done.push(future);
    undone.length = 0;
    adopt(keepsText);
  }

  function adopt(keepsText) {
    const { files, main } = app.spec;
    app.spec = { ...play.now.spec, ...keepsText && { files, main } };
    if (app.spec.files !== files) app.emit("spec", { spec: app.spec });
    play.comparison = null;
    look(play.now);
  }

  function move(from, to, word) {
    const keepsText = play.edited, { at } = from.at(-1);
    cancel();
    to.push(from.pop());
    adopt(keepsText);
    stage.jump(at);
    tell(word);
  }

  // look shows one of the two futures at the same instant.
  function look(future) {
    play.shown = future;
    app.result = future.result;
    byId("view-play").classList.add("played");
    const data = play.comparison?.page ?? future.result.page;
    if (page.data !== data) sim.show(data);
    if (play.comparison) choose(future === play.now ? 1 : 0);
    stage.go(stage.at);
    app.emit("futures");
    app.emit("result", { spec: future.spec, result: future.result });
  }

  // watch plays from an instant. For those who want no motion, it stands still at another one.
  function watch(from, standing = from, until = Infinity) {
    stage.jump(still.matches ? standing : from);
    if (!still.matches && from < page.run.length) stage.play(until);
  }

  function tell(lead = "") {
    const { headline, tone } = play.shown.result.summary;
    app.status(tag("span", "", lead && [lead.nodeType ? lead : app.said(lead), " "], headline), tone === "plain" ? "" : tone);
  }
  play.tell = tell;

  // forget drops all futures for another scenario.
  function forget(spec) {
    cancel();
    if (page.data) stage.stop();
    done.length = undone.length = 0;
    Object.assign(play, { shown: null, comparison: null, runs: [] });
    Object.assign(app, { spec: opened = spec, result: null });
    byId("view-play").classList.remove("played");
    app.emit("spec", { spec });
  }

  app.open = (spec, { run = true, at } = {}) => {
    if (play.shown || !run) byId("report").inert = run; // the last picture stays, dimmed, until the job ends
    forget(spec);
    app.emit("futures");
    play.opensAt = at;
    if (run) return app.run();
    worker.call("open", { spec: asWritten(spec) }).then((read) => app.spec === spec && offer(read), () => {}); // Run tells what is wrong
    return Promise.resolve(null);
  };

  const asWritten = (spec) => ({ ...spec, variant: "", kubernetes: "" });
  function offer({ runs }) {
    if (runs.length) play.runs = runs;
    app.emit("futures");
  }

  const same = (a, b) => a.files === b.files && JSON.stringify({ ...a, files: null }) === JSON.stringify({ ...b, files: null });

  app.run = changes(async ({ at } = {}) => {
    app.files.rename(play.now?.spec ?? opened);
    let spec = apart(app.spec);
    const now = play.now && app.files.main(play.now.spec) === app.files.main(spec) ? play.now : null, again = now && same(spec, now.spec);
    let before = now; // another scenario has nothing to be compared with
    if (now && !again && same({ ...spec, seed: now.spec.seed }, now.spec)) return reseed(spec.seed);
    const result = await job({ text: "Running…" }, spec, async (call) => {
      const read = await call("open", { spec: asWritten(spec) });
      offer(read);
      const gone = now && read.runs.length && !play.runOf(spec); // an edit has removed the variant
      const run = await call("run", { spec: spec = gone ? { ...spec, variant: "" } : spec });
      if (!now && spec.commands?.length) before = await withoutLast(call, spec);
      return run;
    });
    if (!result) return null;
    if (again) adopt(play.edited);
    else commit(futureOf(spec, result, before), app.spec.files !== spec.files);
    if (!now) chart.open();
    if (!now && spec.commands?.length) play.now.at = Math.max(spec.commands[0].at - second, 0);
    at ??= play.canUndo || now ? undefined : play.opensAt;
    at === undefined ? watch(play.now.at, Math.max(play.now.at, page.run.worst)) : stage.jump(at);
    tell();
    return result;
  });

  // withoutLast plays the future that the last command replaced. A link does not carry it.
  async function withoutLast(call, spec) {
    const earlier = { ...spec, commands: spec.commands.filter((command) => command.at < spec.commands.at(-1).at) };
    return futureOf(earlier, await call("run", { spec: earlier }));
  }

  // reseed plays both futures with another seed.
  async function reseed(seed, shown = play.now) {
    const { now } = play, other = async (call, { spec }, before) => futureOf(spec, await call("run", { spec: { ...spec, seed } }), before);
    const future = await job({ text: "Running seed {seed}…", seed }, { ...now.spec, seed }, async (call) => other(call, now, now.before && await other(call, now.before)));
    if (!future) return null;
    commit(future);
    if (shown !== now) look(future.before);
    watch(play.shown.at, Math.max(play.shown.at, page.run.worst));
    tell(app.said("Seed {seed}:", { seed }));
    return future.result;
  }

  // act gives a line to the future that is shown. It returns what "fork" answers: a run, a refusal, or the answer to a question.
  // The line may be a function that finds it with a call. A cure has steps, which count instead of its line.
  async function act({ line, at, cluster = "", steps }, title, fail) {
    const from = play.shown, { spec } = from, longerOnly = (run) => JSON.stringify(run.spec.commands) === JSON.stringify(spec.commands);
    const answer = await job(title, spec, async (call) => {
      return call("fork", { spec, at, cluster, ...steps?.length && { steps }, line: typeof line === "string" ? line : await line(call) });
    }, fail);
    if (!answer?.page) return answer;
    commit(futureOf(spec, answer, longerOnly(answer) ? from.before : from));
    watch(Math.max(answer.from - 1, 0), answer.differs ? Math.max(answer.parting, answer.from) : answer.from);
    tell(longerOnly(answer) ? "The run is longer." : answer.dropped ? app.said("This is a new branch. Undo returns to your later commands ({n}).", { n: answer.dropped }) : answer.differs ? "Now:" : "That changes nothing in the story.");
    return answer;
  }

  // compare shows both futures in one report, or only one again.
  async function compare() {
    if (!play.comparison) {
      await caughtUp();
      const { now } = play;
      if (!now?.before) return;
      const comparison = await job({ text: "Comparing…" }, now.spec, (call) => call("compare", { first: now.before.spec, second: now.spec }));
      if (!comparison) return;
      app.status((play.comparison = comparison).sentence);
    } else {
      play.comparison = null;
    }
    look(play.shown);
  }

  app.fail = (error, spec = app.spec) => {
    if (error.stopped) return app.status(app.said("Stopped."));
    const what = error.what ?? error.message;
    if (error.problems?.length) app.emit("problems", { spec, problems: error.problems });
    if (error.what !== undefined && !error.bug) return app.status(what, "bad");
    const text = JSON.stringify({ what, version: simulator.version, browser: navigator.userAgent, spec, details: error.details ?? error.stack }, null, 2);
    app.status(app.said("The simulator has a bug."), "bad");
    byId("bug")?.remove();
    app.notice("bad", tag("p", "", tag("b", "", app.said("The simulator has a bug.")), " ", app.said("Your scenario is not at fault. The text below is for a bug report. It has your files in it, so look for secrets first.")),
      button("", (e) => copy(text, e.currentTarget), app.said("Copy")), make("pre", { className: "yaml", tabIndex: 0 }, text)).id = "bug";
    byId("bug").scrollIntoView({ block: "nearest" });
  };

  // The first run was played when the site was made. Its recording is made again as soon as possible, so that the first menu is quick.
  app.on("start", () => app.spec || play.first());
  play.first = () => {
    const first = futureOf(firstRun.spec, firstRun.run);
    forget(first.spec);
    commit(first, false);
    chart.open();
    app.status(""); // it may still tell of another run
    app.emit("first");
    const prepare = () => play.shown === first && !worker.busy && play.ask("actions", { at: stage.at, thing: { kind: "client", name: "" } }).catch(() => {});
    simulator.ready ? prepare() : simulator.addEventListener("ready", prepare);
  };

  addEventListener("keydown", (e) => {
    const key = e.key?.toLowerCase(), typing = e.target.closest("input:not([type=range], [type=radio]), textarea, [contenteditable], #view-edit");
    if (!(e.ctrlKey || e.metaKey) || e.altKey || e.defaultPrevented || byId("view-play").hidden) return;
    if (key === "enter") app.run();
    else if (!typing && (key === "z" || key === "y")) key === "y" || e.shiftKey ? play.redo() : play.undo();
    else return;
    e.preventDefault();
  });
  return play;
})();
