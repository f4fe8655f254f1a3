// The task in an editor, checked by the simulator. Where the editor or the simulator cannot be had, the page stays as it is without them.
(() => {
  if (!window.simulator || !window.editor || !window.WebAssembly) return;
  const { lesson, starter, change } = data.task, draftKey = "sim-learn draft:" + lesson, runKey = "sim-learn run:" + lesson;
  const verdictKey = "sim-learn verdict:" + lesson, largestFile = 1 << 20;
  const worker = simulator.worker(), solver = byId("solver"), solve = byId("solve"), chosen = byId("chosen-file");
  const prepared = document.querySelector(".tries").parentNode, own = document.querySelector(".own");
  const draft = kept.get(draftKey);
  let field = null, text = typeof draft === "string" ? draft : starter;

  // arrange puts the editor first and folds the other ways away, or undoes that.
  function arrange(live) {
    if (live === !solver.hidden) return;
    solver.hidden = byId("other-ways").hidden = !live;
    if (live) {
      byId("prepared-way").append(prepared);
      byId("terminal-way").append(own);
    } else {
      solver.after(prepared);
      byId("other-ways").before(own);
    }
  }

  // counted returns the lines of the keys that count. In a file of manifests all do, so none stands out.
  function counted() {
    const ranges = [];
    let range = null;
    text.split("\n").forEach((line, i) => {
      const key = /^["']?([\w.]+)["']?:/.exec(line)?.[1];
      if (key) range = change.includes(key) ? ranges[ranges.push({ key, line: i + 1 }) - 1] : null;
      if (range && /^ +runbook:/.test(line)) range.line = i + 1; // the rest of a drill stays as the lesson has it
      if (range && line.trim() && !line.startsWith("#")) range.endLine = i + 1;
    });
    return ranges;
  }

  function forget(key) {
    try { localStorage.removeItem(key); } catch { /* local files may have no storage */ }
  }

  function changed(typed) {
    text = typed;
    if (text !== starter) kept.set(draftKey, text);
    else forget(draftKey);
    queueMicrotask(() => field.mark(counted())); // the editor takes no change while it reports one
    judged.show({ outdated: true, note: null, error: null });
    offerDraft();
  }

  // The file that the page offers for the command line is the learner's own.
  function offerDraft() {
    const file = byId("file");
    file.replaceChildren(...all("span[lang]", file), text);
    offer();
  }

  // lacking unfolds what works without the second download, and returns what the verdict says about it.
  function lacking(error) {
    byId("prepared-way").open = true;
    return { lack: error };
  }

  async function mistakes(typed) {
    if (!simulator.ready) return []; // typing must not start a download that the user has not asked for
    try {
      const found = await worker.call("attempt", { lesson, text: typed });
      if (document.querySelector("#judged .lack")) judged.show({ lack: null });
      return editor.problems(found);
    } catch (error) {
      if (error.needsWhole) {
        judged.show(lacking(error));
        return [];
      }
      if (!error.stopped) throw error;
      field.check();
      return [];
    }
  }

  async function check() {
    if (solve.classList.contains("moving")) return;
    const checked = text, stages = [];
    solve.classList.add("moving");
    judged.anew({ running: true, stages });
    try {
      const answer = await worker.call("solve", { lesson, text: checked }, (stage) => {
        if (stage.kind === "seed") stages.length = 0; // a call begins again when it needs the second download
        stages[stages.length - (stages.at(-1)?.kind === stage.kind)] = stage;
        judged.show();
      });
      if (answer.solved) {
        state.solved = true;
        keep();
      }
      const { replay, ...told } = answer, verdict = { stages, answer: told, link: replay && await linkTo(replay) };
      forget(verdictKey); // if the storage is full, an older verdict must not stay
      kept.set(verdictKey, { sim: simulator.version, title: document.title, text: checked, verdict });
      judged.anew({ ...verdict, outdated: text !== checked });
    } catch (error) {
      judged.anew(error.needsWhole ? lacking(error) : { stages, error });
    }
    solve.classList.remove("moving");
  }

  // linkTo returns the address at which the simulator's page plays a run; its share-link.js reads it. The run goes through the storage, because
  // browsers keep and sync addresses. Files on a disk may have a storage each, so there the address has the run in itself.
  async function linkTo(spec) {
    const run = { sim: simulator.version, spec };
    if (location.protocol !== "file:") kept.set(runKey, run);
    if (JSON.stringify(kept.get(runKey)) === JSON.stringify(run)) return "../index.html#task=" + lesson;
    const packed = await new Response(new Blob([JSON.stringify(run)]).stream().pipeThrough(new CompressionStream("deflate-raw"))).arrayBuffer();
    const code = btoa(Array.from(new Uint8Array(packed), (byte) => String.fromCharCode(byte)).join(""));
    return "../index.html#s=" + code.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  }

  async function openFile(file) {
    const content = file.size <= largestFile ? await simulator.textOf(file).catch(() => null) : null;
    if (content === null) judged.anew({ note: "solve-unread" });
    else field.set(content);
  }

  async function begin() {
    field = await editor.create(byId("solution"), {
      text, path: "solution.yaml", marked: counted(), check: mistakes, onChange: changed, onRun: check,
      schema: () => simulator.ready ? worker.call("schema") : null,
    });
    const first = change.flatMap((key) => counted().filter((range) => range.key === key))[0]; // a task names its main key first
    requestAnimationFrame(() => field.reveal(first?.line ?? 1));
    solve.onclick = () => solve.classList.contains("moving") ? worker.stop() : check();
    byId("start-over").onclick = () => {
      worker.stop();
      field.set(starter);
      forget(runKey);
      forget(verdictKey);
      setTimeout(() => judged.anew({ note: "solve-undo" })); // after the check that was stopped has said so
    };
    byId("open-file").onclick = () => chosen.click();
    chosen.onchange = async () => {
      if (chosen.files.length) await openFile(chosen.files[0]);
      chosen.value = "";
    };
  }

  // The editor is fetched when the learner gets to the task.
  const reached = new ResizeObserver(() => {
    if (!solver.offsetWidth) return;
    reached.disconnect();
    begin().catch(() => arrange(false));
  });
  reached.observe(solver);
  simulator.addEventListener("ready", () => { arrange(true); field?.check(); judged.show(); });
  simulator.addEventListener("failure", () => arrange(text !== starter)); // nobody loses the editor in the middle of their work
  const last = kept.get(verdictKey);
  if (last?.sim === simulator.version) judged.show({ ...last.verdict, outdated: text !== last.text });
  offerDraft();
  arrange(true);
})();
