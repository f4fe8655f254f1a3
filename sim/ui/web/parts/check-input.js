// The ways in which manifests get into the view "check": dropped anywhere on the page, chosen, pasted, or as an example.
"use strict";
{
  const examples = [["MySQL", "mysql.yaml"], ["etcd", "etcd.yaml"], ["Redis", "redis.yaml"], ["RabbitMQ", "rabbitmq.yaml"]];
  const list = make("ul", { id: "check-files" });
  let files = [], example = false, turn = 0;

  const exampleOf = (name) => app.files.library().then(() => [checking.ofText(name, library.files["manifests/" + name])]);
  const rootOf = (file) => file.found ? file.name.split("/")[0] + "/" : file.name;

  // take adds files, in place of an example and of those with the same names. A scenario among them opens in the editor instead, and a
  // snapshot or a dump of a cluster runs.
  async function take(reading, isExample = false) {
    const mine = ++turn, worker = simulator.worker();
    try {
      const more = await reading;
      if (!more.length) return;
      const isReplaced = (file) => more.some((other) => rootOf(other) === rootOf(file));
      const kept = isExample || example ? [] : files.filter((file) => !isReplaced(file));
      checking.fit([...kept, ...more].map(({ name, data }) => ({ name, size: data.length * 3 / 4 })));
      app.status(app.said("Reading the files…"));
      const main = await worker.call("checkDropped", { files: more.filter((file) => !file.found) });
      const copy = main || isExample ? {} : await worker.call("copyDropped", { files: more });
      if (mine !== turn || main || copy.main) worker.stop();
      if (mine !== turn) return;
      if (main) return await edit(main, more);
      if (copy.main) return play(copy);
      example = isExample;
      use([...kept, ...more], kept.length === 0 && !files.some(isReplaced), worker);
    } catch (error) {
      worker.stop();
      app.view("check");
      checking.refuse(error);
    }
  }

  async function edit(main, dropped) {
    const texts = [];
    for (const file of dropped.filter(({ data }) => data)) {
      try {
        texts.push([file.name, await checking.textOf(file)]);
      } catch (error) {
        if (!file.found) throw error; // a folder may have files that the scenario does not need
      }
    }
    app.open({ main, files: Object.fromEntries(texts) });
    app.view("edit");
  }

  function play({ main, text }) {
    app.open({ main, files: { [main]: text } });
    app.view("play");
  }

  // use checks the files. other says that they are no new version of those before, so that what was said of the sets no longer holds.
  function use(now, other, worker) {
    files = now;
    if (other) checking.options.forget();
    list.replaceChildren(...[...Map.groupBy(files, rootOf)].map(([root, some]) => {
      const remove = button("quiet", () => { use(files.filter((file) => rootOf(file) !== root), true); chooser.focus(); },
        make("span", { ariaHidden: "true" }, "✕"), tag("span", "unseen", app.said("Remove {name}", { name: root })));
      return tag("li", "", tag("code", "", root), some[0].found && tag("span", "soft", `(${some.length})`), remove);
    }));
    app.view("check");
    checking.start(files, worker);
  }

  function picker(id, label, properties) {
    const input = make("input", { id, type: "file", hidden: true, multiple: true, ...properties });
    input.onchange = () => take(checking.chosen(input.files)).then(() => { input.value = ""; });
    return [button("", () => input.click(), app.said(label)), input];
  }

  const [chooser, chosenFiles] = picker("check-choose", "Choose files");
  chooser.className = "primary";
  const pasted = make("textarea", { id: "check-pasted", rows: 8, spellcheck: false, autocapitalize: "off", wrap: "off", placeholder: "apiVersion: apps/v1\nkind: StatefulSet" });
  const takePasted = () => pasted.value.trim() ? take([checking.ofText("pasted.yaml", pasted.value)]) : pasted.focus();
  const pasting = make("div", { id: "check-pasting", hidden: true }, tag("label", "", app.said("YAML or JSON, such as the output of helm template"), pasted),
    tag("p", "", button("primary", takePasted, app.said("Check this text"))));
  const paster = Object.assign(button("", () => {
    paster.ariaExpanded = String(!(pasting.hidden = !pasting.hidden));
    if (!pasting.hidden) pasted.focus();
  }, app.said("Paste text")), { ariaExpanded: "false" });
  pasted.onkeydown = (event) => { if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) takePasted(); };

  checking.input = make("div", { id: "check-input" },
    tag("p", "check-invite", app.said("Drop manifests or a folder anywhere on this page. Add your alerting rules to see who would be told.")),
    tag("p", "tools", chooser, chosenFiles, picker("check-choose-folder", "Choose a folder", { webkitdirectory: true }), paster),
    pasting,
    tag("p", "tools check-examples", app.said("Or try an example:"),
      examples.map(([title, name]) => button("quiet", () => take(exampleOf(name), true), title))),
    list,
    tag("p", "note", app.said("Manifests hold secrets, so yours never leave this page. The check runs in your browser, and nothing is uploaded or stored.")));

  // The listeners capture, because the editor would insert a dropped file as text.
  const veil = document.body.appendChild(make("div", { id: "check-veil", hidden: true }));
  const onEditor = (event) => event.target.closest?.("#view-edit");
  let depth = 0;
  const onFiles = (type, listener) => addEventListener(type, (event) => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    event.stopPropagation();
    listener(event);
    veil.hidden = depth <= 0;
    veil.textContent = app.say(onEditor(event) ? "Drop to open in the editor. The files stay in this browser." : "Drop to check. The files stay in this browser.");
  }, true);
  onFiles("dragenter", () => depth++);
  onFiles("dragleave", () => { depth = Math.max(depth - 1, 0); });
  onFiles("dragover", (event) => { event.dataTransfer.dropEffect = "copy"; });
  onFiles("drop", (event) => {
    depth = 0;
    const dropped = [...event.dataTransfer.files];
    // Files that land on the editor are for its scenario, and so is a shared run.
    if (onEditor(event) || dropped[0]?.name.endsWith(".sim.json")) app.files.open(dropped);
    else take(checking.dropped(event.dataTransfer));
  });
}
