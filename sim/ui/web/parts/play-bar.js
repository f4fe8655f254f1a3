// The controls beside Run, how to repeat a run elsewhere, and the report's own controls in the language of the page.
"use strict";
{
  const seed = byId("seed"), variant = byId("variant"), kubernetes = byId("kubernetes");
  let about = { kubernetes: [], defaultKubernetes: "…" };

  function offer(select, options, value) {
    const known = options.some(([, own]) => own === value);
    select.replaceChildren(...[...options, ...known ? [] : [[value, value]]].map(([text, own]) => new Option(text, own)));
    select.value = value;
  }

  function drawBar() {
    const { spec } = app, run = play.runOf(spec) ?? play.runs[0];
    seed.value = spec.seed ?? "1";
    offer(variant, play.runs.map((one) => [one.variant, one.variant]), play.runOf(spec)?.variant ?? (spec.variant || (run?.variant ?? "")));
    variant.parentNode.hidden = play.runs.length < 2;
    const own = run?.kubernetes || about.defaultKubernetes; // the scenario's version needs no flag
    offer(kubernetes, [...new Set([...about.kubernetes, own])].map((version) => [version, version === own ? "" : version]), spec.kubernetes === own ? "" : spec.kubernetes ?? "");
    byId("undo").ariaDisabled = !play.canUndo; // unlike disabled, this keeps the focus
    byId("redo").ariaDisabled = !play.canRedo;
    byId("run").classList.toggle("primary", play.edited || !play.now);
  }

  // The versions take a call, so they wait for the simulator. That call is quick, but must not start the download.
  const askVersions = () => play.version().then((answer) => { about = answer; drawBar(); }, (error) => error.stopped && askVersions());
  simulator.ready ? askVersions() : simulator.addEventListener("ready", askVersions);

  const rerun = (keys) => { app.change(keys); app.run(); };
  variant.onchange = () => rerun({ variant: variant.value, commands: [], longer: 0, ...variant.value.includes("kubernetes=") && { kubernetes: "" } });
  kubernetes.onchange = () => rerun({ kubernetes: kubernetes.value });
  seed.oninput = () => {
    const typed = seed.value.trim(), good = /^\d{1,20}$/.test(typed) && BigInt(typed) < 2n ** 64n;
    seed.setCustomValidity(good ? "" : app.say("A seed is a whole number, such as 7."));
    if (good) app.spec = { ...app.spec, seed: String(BigInt(typed)) };
  };
  byId("runbar").onsubmit = (e) => { e.preventDefault(); app.run(); };
  byId("options").onclick = () => {
    const open = byId("options").ariaExpanded = document.body.classList.toggle("options");
    if (open) seed.focus();
  };
  byId("undo").onclick = play.undo;
  byId("redo").onclick = play.redo;
  byId("unplayed").querySelector("button").onclick = () => app.run();

  async function save(name, args = {}) {
    await play.caughtUp();
    if (!play.shown) return;
    const { spec } = play.shown, file = await play.job({ text: "Saving…" }, spec, (call) => call(name, { spec, ...args }));
    if (!file) return;
    app.download(file.name, file.text);
    app.status(file.command ? app.said("Saved. This repeats the run: {command}", file) : app.said("Saved as {name}.", file), "good");
  }

  const command = tag("code"), proof = tag("p", "note");
  byId("context").before(Object.assign(tag("section", "", tag("h2", "", app.said("Take it with you")),
    tag("div", "tools", Object.assign(button("", () => save("save"), app.said("Save as scenario")), { id: "save" }),
      button("quiet", () => save("report", { format: "html" }), app.said("Report")), button("quiet", () => save("trace"), app.said("Trace")), byId("share")),
    tag("div", "command", command, button("quiet", (e) => copy(command.textContent, e.currentTarget), app.said("Copy"))), proof), { id: "repeat" }));

  function drawRepeat() {
    if (!play.shown) return;
    const { summary, needsFile } = app.result;
    byId("origin").replaceChildren(button("linked", () => app.view("edit"), app.result.spec.main), " · SHA-256 ", make("code", { title: summary.hash }, summary.hash.slice(0, 12)));
    command.textContent = app.result.command;
    proof.replaceChildren(app.say(needsFile ? "Press “Save as scenario” first. With that file, this command gives the same trace." : "This command gives the same trace."), " ",
      app.say("Seed {seed}", summary), ", SHA-256 ", make("code", { id: "hash" }, summary.hash));
  }

  app.on("futures", () => { seed.setCustomValidity(""); drawBar(); drawRepeat(); });
  app.on("change", () => seed.validity.valid && drawBar());

  // The report is a part of this page: it has no status line of its own, and its controls speak the language of the page.
  page.say = (text, named) => app.say(text, named);
  byId("elsewhere").append(byId("theme"));
  byId("said").role = byId("stage-caption").role = null;
  new MutationObserver(() => app.status(app.said(byId("said").textContent))).observe(byId("said"), { childList: true });
  stage.addEventListener("change", () => { byId("stage-caption").ariaLive = stage.playing ? "off" : "polite"; });
  for (const element of all("#stage-back, #stage-next, #moments-title, #share, #chart-title, #zoom-all, #why-title, .strip .key span, #stage-speed [selected]")) element.dataset.say = "";
  stage.speed.previousSibling.replaceWith(app.said("Speed"), " ");
  byId("stage-keys").replaceChildren(app.said("Space plays. ← → go from moment to moment. In the picture, the arrows choose and Enter acts."));
  app.on("view", () => byId("view-play").hidden && stage.playing && stage.stop());
  app.on("language", () => {
    if (!play.shown) return;
    drawRun();
    app.emit("futures");
  });
}
