// Around the editor: adding, opening, saving and removing files, and the commands that the user has clicked.
"use strict";
{
  const { files } = app;
  const tool = (text, onclick) => button("quiet", onclick, app.said(text));
  const refuse = (text, named) => void app.notice("bad", app.said(text, named));
  const chooser = make("input", { id: "edit-chooser", type: "file", multiple: true, accept: ".yaml,.yml,.json", hidden: true });
  const revert = tool("Revert", drop), remove = tool("Remove", drop);
  chooser.onchange = async () => {
    await files.open([...chooser.files]);
    chooser.value = "";
  };
  byId("edit-tools").append(tool("New file", add), tool("Open…", () => chooser.click()), tool("Download", () => files.download(app.editor.active)), revert, remove, chooser);

  app.on("file", ({ path }) => {
    const builtIn = files.builtIn(path) !== undefined;
    revert.hidden = !builtIn || !files.differs(path);
    remove.hidden = builtIn || path === files.main();
  });

  async function add() {
    const path = prompt(app.say("Name of the new file"), "my-manifests.yaml")?.trim();
    if (!path) return;
    if (!files.validPath(path)) return refuse("{name} is not a relative path. Use a name such as db.yaml or manifests/db.yaml.", { name: path });
    if (files.text(path) === undefined) files.write(path, "");
    (await app.editor.select(path))?.go(1);
  }

  function drop() {
    const path = app.editor.active;
    if (files.text(path) && !confirm(app.say(remove.hidden ? "Go back to the library's {name}?" : "Remove {name} from this page?", { name: path }))) return;
    files.write(path, undefined);
    byId("edit-tabs").querySelector("[tabindex='0']").focus();
  }

  async function read(file) {
    const { name } = file;
    if (!files.validPath(name)) return refuse("{name} is not a relative path. Use a name such as db.yaml or manifests/db.yaml.", { name });
    if (file.size > files.most) return refuse("{name} is larger than 8 MB, the limit for a file.", { name });
    try {
      return { name, text: await simulator.textOf(file) };
    } catch {
      return refuse("{name} cannot be read as text in UTF-8.", { name });
    }
  }

  // A browser tells only a file's name. If the scenario mentions a path that ends in it, the file belongs there.
  const pathFor = (name, scenario) => scenario.split(/[\s"',[\]{}=]+/).map((word) => word.replace(/^\.\//, ""))
    .find((word) => word.endsWith("/" + name) && files.validPath(word)) ?? name;

  files.isScenario = (text) => /^(for|steps|manifests):/m.test(text) && !/^apiVersion:/m.test(text);

  // open takes files from the disk. A scenario among them replaces the present one; manifests alone join it.
  files.open = async (chosen) => {
    if (chosen.length > 100) return refuse("Open at most 100 files at once.");
    const all = await Promise.all(chosen.map(read));
    if (!all.length || all.includes(undefined)) return;
    if (all.length === 1 && all[0].name.endsWith(".json") && all[0].text.startsWith('{"sim":')) return app.receive(() => app.link.parse(all[0].text));
    const main = all.find((file) => files.isScenario(file.text));
    await files.library().catch(() => {}); // the view says so
    const scenario = main?.text ?? files.text(files.main()) ?? "", placed = all.map((file) => [file === main ? file.name : pathFor(file.name, scenario), file.text]);
    if (main) {
      if (!files.mayReplace()) return;
      app.open({ main: main.name, files: Object.fromEntries(placed), seed: "1" }, { run: false });
      return app.view("edit");
    }
    const lost = files.unsaved().filter((path) => placed.some(([other]) => other === path));
    if (lost.length && !confirm(app.say("Your edits of {files} are not saved. Discard them?", { files: lost.join(", ") }))) return;
    for (const [path, text] of placed) files.write(path, text, { fromDisk: true });
    app.editor.select(placed[0][0]);
  };

  // Commands are not part of the text, so an edit never drops one. They are listed here, since they shape the run as much as the steps do.
  function drawCommands() {
    const { commands = [], set = [] } = app.spec, box = byId("edit-commands");
    const without = (key, i) => button("quiet", () => {
      app.change({ [key]: app.spec[key].toSpliced(i, 1) });
      (box.querySelector("button") ?? byId("run")).focus();
    }, app.said("Remove"));
    const row = (command, i) => tag("li", "", tag("span", "", tag("time", "", precise(command.at, 1, command.at)), " ", tag("code", "", command.line),
      command.cluster && ` (${command.cluster})`, command.step && tag("code", "step", command.step)), without("commands", i));
    box.replaceChildren(tag("div", "",
      commands.length > 0 && [tag("h3", "", app.said("Commands")),
        tag("p", "note", app.said("They are not in the text, and they stay when you edit it. Run repeats them at the same instants, and tells you if one no longer fits.")), tag("ul", "", commands.map(row))],
      set.length > 0 && [tag("h3", "", app.said("Values that override the text")),
        tag("ul", "", set.map((value, i) => tag("li", "", tag("code", "", value), without("set", i))))]));
  }
  for (const event of ["spec", "change", "result"]) app.on(event, drawCommands);
}
