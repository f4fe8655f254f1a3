// app.files is the scenario's files. app.spec.files holds those that differ from the library; nothing else holds a copy.
"use strict";
{
  const safe = new Set(); // the texts that also exist outside this page: on the disk, or in a link
  const own = (table, path) => table && Object.hasOwn(table, path) ? table[path] : undefined;
  let arriving = null;

  const titleOf = (text) => text.match(/^title:(.*)/m)?.[1].trim() ?? "";

  // isEdit guesses whether two texts are the same scenario. Manifests have many lines in common, so under another title it asks for nearly all.
  function isEdit(...texts) {
    const linesOf = (text) => new Set(text.split("\n").map((line) => line.trim()).filter((line) => line && !/^(#|title:)/.test(line)));
    const [fewer, more] = texts.map(linesOf).sort((a, b) => a.size - b.size), [a, b] = texts.map(titleOf);
    return a !== "" && a === b || [...fewer].filter((line) => more.has(line)).length >= fewer.size * (a === b ? 0.5 : 0.85);
  }

  app.files = {
    most: 8 << 20, // bytes in one file, as on the command line
    kept: false, // whether the browser stores each change

    // library resolves when the global `library` is there. The first picture does not wait for it.
    library: () => arriving ??= new Promise((resolve, reject) => document.head.append(make("script", {
      src: "library.js",
      onload: resolve,
      onerror: () => { arriving = null; reject(new Error(app.say("The scenarios could not be loaded. Check the network, and try again."))); },
    }))),

    builtIn: (path) => own(window.library?.files, path),
    text: (path, spec = app.spec) => own(spec.files, path) ?? app.files.builtIn(path),
    differs: (path) => own(app.spec.files, path) !== undefined,

    // main returns the path of a spec's scenario. A spec may leave out ".yaml" for the library.
    main: ({ main, files } = app.spec) => own(files, main) !== undefined || main.endsWith(".yaml") ? main : main + ".yaml",

    // validPath accepts what the worker does: a relative path that stays inside its folder.
    validPath: (path) => path.length <= 200 && !/[\\\p{C}]/u.test(path) && path.split("/").every((part) => !["", ".", "..", "__proto__"].includes(part)),

    // write changes a file; undefined removes it, or brings back the library's.
    write(path, text, { fromDisk = false } = {}) {
      const files = { ...app.spec.files, [path]: text };
      if (text === undefined || text === app.files.builtIn(path)) delete files[path];
      if (fromDisk) safe.add(text);
      app.change({ main: app.files.main(), files });
    },

    // rename names the scenario after its title if its text is no longer an edit of an earlier spec's. What was meant for the old text goes.
    rename(earlier) {
      const main = app.files.main(), text = app.files.text(main), was = earlier && app.files.main(earlier) === main && app.files.text(main, earlier);
      if (!was || !text?.trim() || isEdit(was, text)) return;
      const stem = main.replace(/[^/]*$/, "") + (titleOf(text).toLowerCase().match(/[a-z0-9]{1,20}/g)?.slice(0, 4).join("-") ?? "my-scenario");
      let name = stem + ".yaml";
      for (let n = 2; app.files.text(name) !== undefined; n++) name = `${stem}-${n}.yaml`;
      const others = { ...app.spec.files };
      delete others[main];
      app.spec = { main: name, files: { ...others, [name]: text }, seed: app.spec.seed };
      app.emit("spec", { spec: app.spec });
    },

    download(path) {
      app.download(path.split("/").pop(), app.files.text(path));
      safe.add(app.files.text(path));
    },

    unsaved: () => app.files.kept ? [] : Object.entries(app.spec?.files ?? {}).filter(([, text]) => text && !safe.has(text)).map(([path]) => path),
    endanger: () => safe.clear(), // the kept copy is gone, and it may have been the only one
    discard: () => Object.values(app.spec?.files ?? {}).forEach((text) => safe.add(text)),

    // mayReplace asks before another scenario replaces unsaved edits.
    mayReplace() {
      const unsaved = app.files.unsaved();
      if (unsaved.length && !confirm(app.say("Your edits of {files} are not saved. Discard them?", { files: unsaved.join(", ") }))) return false;
      app.files.discard();
      return true;
    },
  };

  // Whichever view opens a scenario, the user is asked first. The event "opening" tells this apart from undo, which also emits "spec".
  const { open } = app;
  app.open = (spec, options) => {
    if (!app.files.mayReplace()) return Promise.resolve(null);
    app.emit("opening");
    safe.clear();
    Object.values(spec.files ?? {}).forEach((text) => safe.add(text));
    return open(spec, options);
  };

  addEventListener("beforeunload", (e) => { if (app.files.unsaved().length) e.preventDefault(); });
}
