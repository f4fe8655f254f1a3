// The view "check": the card of sim check for the user's own manifests, as it grows.
"use strict";
{
  const stages = { drills: "Running the drills", advice: "Trying the advice", cures: "Trying cures and alerts" };
  const view = byId("view-check"), options = checking.options;
  const part = (id, ...children) => make("div", { id: "check-" + id }, ...children);

  let files = [], job = null, state = null; // state is the last answer of the call "check"
  let phase = "idle", fixing = false; // idle, running, stopping, stopped, done or failed

  const doing = tag("span", ""), bar = make("progress"), stopper = button("", stop, app.said("Stop"));
  const timing = make("span", { id: "check-timing", className: "soft" });
  const progress = part("progress", tag("label", "", tag("span", "", doing, timing), bar), stopper);
  const trouble = part("trouble"), verdict = part("verdict"), tools = part("tools"), fix = part("fix"), card = part("card"), after = part("after");
  const detailed = make("input", { type: "checkbox", onchange: redraw });
  const flags = () => ({ detailed: detailed.checked, fix: fixing });
  verdict.tabIndex = fix.tabIndex = -1;
  view.append(tag("h1", "", app.said("Would your StatefulSet survive?")),
    tag("p", "check-lead", app.said("sim builds a cluster around your manifests, and then kills pods, drains nodes and cuts off zones. It tries each change before it recommends it.")),
    checking.input, options.element, progress, trouble, verdict, tools, fix, card, after);
  enter("idle");

  function enter(next) {
    const hadFocus = progress.contains(document.activeElement);
    view.dataset.phase = phase = next;
    progress.hidden = phase !== "running" && phase !== "stopping";
    if (progress.hidden && hadFocus) verdict.focus();
  }

  checking.start = (given, worker) => {
    job?.stop();
    [files, job, state, fixing] = [given, null, null, false];
    for (const element of [trouble, verdict, tools, fix, card, after]) element.replaceChildren();
    if (!files.length) return app.status(""), enter("idle");
    job = new checking.Job({ files, ...options.flags }, options.workers, worker);
    run();
  };
  const again = () => checking.start(files);
  options.form.onsubmit = (event) => {
    event.preventDefault();
    if (files.length) again();
    else checking.input.querySelector("button").focus();
  };

  async function run() {
    const mine = job, focused = view.contains(document.activeElement) && !checking.input.contains(document.activeElement);
    enter("running");
    tell(app.said("Starting your manifests without any fault, to plan the drills…"));
    const timer = time();
    app.status(app.said(fixing ? "Looking for the smallest fix…" : "Checking your manifests…"));
    for (const element of [trouble, tools]) element.replaceChildren();
    if (focused) stopper.focus();
    progress.scrollIntoView({ block: "nearest" });
    try {
      const last = await mine.run(flags, (now) => mine === job && advance(now, timer));
      if (mine === job) finish("done", last);
    } catch (error) {
      if (mine === job && error.stopped) conclude();
      else if (mine === job) fail(error);
    } finally {
      clearInterval(timer.ticks);
    }
  }

  // time shows how long the work has taken. Once each worker has done a task of the present round, it estimates the rest of that round.
  function time() {
    const began = performance.now(), timer = { round: null };
    const draw = () => {
      const now = performance.now(), { since, first, done, known, until } = timer.round ?? {};
      const left = done - first >= Math.max(job?.size, 3) ? (until - since) / (done - first) * (known - done) - (now - until) : 0;
      const rough = left > 90e3 ? Math.round(left / 60e3) * minute : Math.ceil(left / 10e3) * 10 * second;
      const taken = Math.floor((now - began) / 1e3), words = [app.say("{time} so far", { time: `${Math.floor(taken / 60)}:${String(taken % 60).padStart(2, "0")}` })];
      if (left > 0) words.push(app.say("about {time} more for this part", { time: play.lasting(rough) }));
      timing.textContent = " · " + words.join(" · ");
    };
    draw();
    return Object.assign(timer, { ticks: setInterval(draw, 1000) });
  }

  function tell(text, done, known) {
    doing.replaceChildren(text);
    if (known) Object.assign(bar, { max: known, value: done });
    else bar.removeAttribute("value");
  }

  function advance(now, timer) {
    const name = [now.step, now.stage, now.known].join(), at = performance.now();
    if (timer.round?.name !== name) timer.round = { name, since: at, first: now.done, known: now.known };
    if (timer.round.done !== now.done) Object.assign(timer.round, { done: now.done, until: at });
    const stage = app.said(now.step > 0 ? "Checking the changed manifests" : stages[now.stage]);
    tell(tag("span", "", stage, " · ", app.said("{done} of {known}", now), tag("span", "soft", " · ", app.said(job.size > 1 ? "{n} workers" : "1 worker", { n: job.size }))), now.done, now.known);
    const changed = JSON.stringify(now.card) !== JSON.stringify(state?.card);
    state = now;
    if (changed) draw();
  }

  function stop() {
    if (phase === "running") job.stop(); // run() then concludes
  }

  // conclude shows the card of what was done until Stop.
  async function conclude() {
    const mine = job;
    fixing = false;
    if (!state) return enter("stopped"), app.status(app.said("Stopped.")), drawTools();
    enter("stopping");
    timing.textContent = "";
    tell(app.said("Writing the card of what is known…"));
    try {
      const last = await mine.ask("check", { ...flags(), stop: true });
      if (mine === job) finish(last.tasks.length ? "stopped" : "done", last);
    } catch (error) {
      if (mine === job) fail(error);
    }
  }

  function finish(next, last) {
    const hadFocus = progress.contains(document.activeElement), sheet = last.fix ?? last.card;
    state = last;
    enter(next);
    draw();
    app.status(make("span", { lang: "en" }, `${sheet.mark} ${sheet.verdict}`.trim()), checking.tone(sheet));
    if (hadFocus && last.fix) fix.focus();
  }

  function fail(error) {
    fixing = false;
    enter(state?.step > 0 ? "done" : "failed"); // the card stands if only the search for a fix has failed
    drawTools();
    checking.refuse(error);
  }

  // refuse shows why files cannot be used: in the command's words if they come from the simulator.
  checking.refuse = (error) => {
    if (error.stopped) return;
    const texts = error.problems?.length ? error.problems.map((problem) => problem.text) : [error.what ?? error.message];
    if (error.bug) texts.push(error.details ?? "", "sim " + simulator.version);
    const title = error.bug ? "This is a bug in sim, not in your manifests. Please report it with the text below." : "This cannot be checked.";
    trouble.replaceChildren(tag("h2", "bad", app.said(title)),
      error.phrase ? tag("p", "", app.said(error.phrase, error.values)) : make("pre", { lang: "en", tabIndex: 0 }, texts.join("\n")));
    app.status(tag("span", "", app.said(title), " ", error.phrase ? app.said(error.phrase, error.values) : error.what), "bad");
    trouble.scrollIntoView({ block: "nearest" });
  };

  // ask makes a call for a button, which shows that it waits. It returns nothing if the call fails, or is outdated.
  async function ask(pressed, name, args) {
    const mine = job;
    if (pressed.ariaBusy) return null;
    pressed.ariaBusy = "true";
    try {
      const value = await mine.ask(name, args);
      return mine === job ? value : null;
    } catch (error) {
      if (mine === job) checking.refuse(error);
      return null;
    } finally {
      pressed.ariaBusy = null;
    }
  }

  const settled = () => ({ ...flags(), stop: phase === "stopped" });

  async function redraw() {
    const wanted = detailed.checked, now = await ask(detailed, "check", settled());
    if (!now || phase === "running") return;
    if (wanted !== detailed.checked) return redraw();
    state = now;
    draw();
  }

  let caveat = null; // about the drill that is being watched
  app.on("view", () => caveat?.remove());

  async function watch(drill, { target, unknown }, pressed) {
    app.status(app.said("Preparing the drill {drill}…", { drill }));
    const found = await ask(pressed, "checkWatch", { drill, target, answers: [] });
    if (!found) return;
    app.view("play");
    scrollTo(0, 0);
    app.open(found.spec, { at: found.at });
    if (unknown) caveat = app.notice("warn", app.said("The card does not count this drill: your software may behave differently from the simulated process."));
  }

  async function save(format, pressed) {
    const file = await ask(pressed, "checkSave", { ...settled(), format });
    if (file) app.download(file.name, file.text);
  }

  function draw() {
    const key = document.activeElement.dataset.key;
    const on = { detailed: detailed.checked, options: options.open, runs(value) { options.setRuns(value); again(); } };
    options.offer(state);
    verdict.replaceChildren(checking.verdict(state.card));
    card.replaceChildren(...checking.sections(state.card, { ...on, watch }));
    if (state.pending.length) card.firstChild.append(tag("p", "note check-pending", app.said("Still to come:"), " ", state.pending.join(", ")));
    drawFix(on);
    drawTools();
    drawAfter();
    if (key) all("[data-key]", view).find((element) => element.dataset.key === key)?.focus({ preventScroll: true });
  }

  function drawFix(on) {
    if (!state.fix) return fix.replaceChildren();
    const files = state.fixed.map(({ name, data }) => button("", () => app.download(name.split("/").pop(), checking.decode(data)), app.said("Download the changed {name}", { name })));
    fix.replaceChildren(tag("h2", "", app.said("The smallest fix")), checking.verdict(state.fix), tag("p", "tools", files), ...checking.sections(state.fix, on, "h3"));
  }

  function drawTools() {
    const saver = (format, label) => button("", (event) => save(format, event.currentTarget), app.said(label));
    const told = state?.card.verdict && (phase === "done" || phase === "stopped"), advised = state?.card.advises;
    detailed.dataset.key = "detailed";
    tools.replaceChildren(...[
      phase === "stopped" && button("primary", run, app.said("Go on")),
      phase === "done" && advised && !state.fix && button("primary", () => { fixing = true; run(); }, app.said("Find the smallest fix")),
      told && saver("markdown", "Download as Markdown"),
      told && saver("json", "Download as JSON"),
      told && tag("label", "check-switch", detailed, app.said("Show everything"), tag("code", "soft", "-v")),
    ].filter(Boolean));
  }

  function drawAfter() {
    const copier = button("quiet", () => copy(state.command, copier), app.said("Copy"));
    const warnings = state.warnings.length > 0 && tag("details", "", tag("summary", "", app.said("Warnings about the files ({n})", { n: state.warnings.length })),
      make("pre", { lang: "en", tabIndex: 0 }, state.warnings.join("\n")));
    after.replaceChildren(tag("section", "", warnings, tag("p", "note", app.said("The same card on the command line, or in CI:")),
      tag("div", "check-code", make("pre", { tabIndex: 0 }, state.command), copier)));
  }

  app.on("language", () => state && draw());
}
