// app.link turns a run into the fragment of an address, and back. Browsers do not send the fragment to the server.
//
//   #scenario=NAME&variant=…&seed=…&kubernetes=…&at=78.3&version=…   a scenario of the library. Only the name is required. Without at it plays
//   #s=…   anything else: {"sim": VERSION, "spec": SPEC, "at": MICROSECONDS}, with deflate-raw and base64url
//   #task=LESSON   the run that the course has checked last for a lesson. It is in this browser's storage, as the same JSON
//
// Reading gives {spec, at, version}, for a task also {task: {lesson, title, solved}}, or throws an Error whose message is a phrase for the user.
"use strict";
{
  const most = 2 << 20; // bytes after unpacking
  const broken = "This link is damaged or was cut short. Ask the sender for the whole link, or for the file.";
  const tooLarge = "This link holds more than 2 MB, so it was not opened.";
  const need = (holds, message = broken) => { if (!holds) throw new Error(message); };

  // These values end up in the page's own sentences, so they must not have room for a sentence of the sender's.
  const isWord = (value, pattern) => typeof value === "string" && pattern.test(value);
  const isVersion = (value) => isWord(value, /^[\w.+()-]{0,60}$/);
  const isVariant = (value) => isWord(value, /^[\w.,=+:/-]{0,100}$/);
  const isRelease = (value) => isWord(value, /^(v?\d{1,2}\.\d{1,3}(\.\d{1,3})?)?$/);
  const isSeed = (value) => isWord(value, /^\d{1,20}$/) && BigInt(value) < 2n ** 64n;
  const isTime = (value) => Number.isSafeInteger(value) && value >= 0;
  const isText = (value) => typeof value === "string";
  const isList = (value, each) => Array.isArray(value) && value.length <= 1000 && value.every(each);
  const isTable = (value) => value?.constructor === Object;
  const isCommand = (c) => isTable(c) && isTime(c.at) && isText(c.line) && isText(c.cluster ?? "") && isText(c.step ?? "");

  // trimmed returns the known keys of a spec that have a value.
  function trimmed({ main, files, variant, set, kubernetes, seed, commands, longer }) {
    const all = { main, files, variant, set, kubernetes, seed: String(seed ?? 1), longer,
      commands: commands?.map(({ at, line, cluster, step }) => ({ at, line, cluster: cluster || undefined, step: step || undefined })) };
    return Object.fromEntries(Object.entries(all).filter(([, value]) => value && (typeof value !== "object" || Object.keys(value).length)));
  }

  function write(spec, at) {
    const files = Object.fromEntries(Object.entries(spec.files ?? {}).filter(([path, text]) => text !== app.files.builtIn(path)));
    return JSON.stringify({ sim: simulator.version, spec: trimmed({ ...spec, files }), at });
  }

  function parse(text) {
    let given;
    try { given = JSON.parse(text); } catch { need(false); }
    need(isTable(given) && isTable(given.spec) && isVersion(given.sim) && isTime(given.at ?? 0));
    const { main, files = {}, variant = "", set = [], kubernetes = "", seed = "1", commands = [], longer = 0 } = given.spec;
    need(isText(main) && app.files.validPath(main) && isText(variant) && variant.length <= 200 && isRelease(kubernetes) && isSeed(seed) && isTime(longer));
    need(isList(set, isText) && isList(commands, isCommand) && isTable(files));
    need(isList(Object.entries(files), ([path, text]) => app.files.validPath(path) && isText(text)));
    return { spec: trimmed(given.spec), at: given.at ?? undefined, version: given.sim };
  }

  async function pack(text) {
    const packed = await new Response(new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw"))).arrayBuffer();
    return btoa(Array.from(new Uint8Array(packed), (byte) => String.fromCharCode(byte)).join("")).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  }

  // unpack feeds the stream in small pieces. One piece is inflated at once, and can grow a thousandfold.
  async function unpack(code) {
    const parts = [];
    let size = 0, fed = 0;
    need(code.length <= most, tooLarge);
    try {
      const bytes = Uint8Array.from(atob(code.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
      await new ReadableStream({ pull: (to) => fed < bytes.length ? to.enqueue(bytes.subarray(fed, fed += 512)) : to.close() })
        .pipeThrough(new DecompressionStream("deflate-raw"))
        .pipeTo(new WritableStream({ write(part) { need((size += part.length) <= most); parts.push(part); } }));
    } catch {
      need(false, size > most ? tooLarge : broken);
    }
    return new Blob(parts).text();
  }

  // instant reads "78.3", "78.3s" or "1m18.3s".
  function instant(text) {
    const [whole, h = 0, m = 0, s = 0] = /^(?:(\d{1,5})h)?(?:(\d{1,7})m)?(?:(\d{1,9}(?:\.\d+)?)s?)?$/.exec(text) ?? [];
    need(whole);
    return Math.round(h * hour + m * minute + s * second);
  }

  function readable(asked) {
    const { scenario, variant = "", seed = "1", kubernetes = "", version = "", at } = Object.fromEntries(asked);
    need(isWord(scenario, /^[a-z0-9][a-z0-9.-]{0,80}$/) && isVariant(variant) && isSeed(seed) && isRelease(kubernetes) && isVersion(version));
    return { spec: trimmed({ main: app.files.main({ main: scenario }), variant, seed, kubernetes }), at: at ? instant(at) : undefined, version };
  }

  function ofTask(lesson) {
    let text = null, checked = null;
    try {
      text = localStorage.getItem("sim-learn run:" + lesson);
      checked = JSON.parse(localStorage.getItem("sim-learn verdict:" + lesson));
    } catch { /* local files may have no storage */ }
    need(text, "This browser does not have the run of that task. Check your file in the course again.");
    return { ...parse(text), task: checked && { lesson, title: checked.title, solved: checked.verdict?.answer?.solved } };
  }

  app.link = {
    most, write, parse,

    // plain returns the readable fragment of a spec, or null if the spec holds more than that can say.
    plain(spec, more = {}) {
      const { main, variant = "", seed, kubernetes, ...rest } = trimmed(spec);
      if (Object.keys(rest).length || !isVariant(variant)) return null;
      const all = { scenario: main.replace(/\.yaml$/, ""), variant, seed: seed !== "1" && seed, kubernetes, ...more };
      return "#" + new URLSearchParams(Object.entries(all).filter(([, value]) => value));
    },

    async fragment(spec, at) {
      const text = write(spec, at);
      return app.link.plain(JSON.parse(text).spec, { at: at === undefined ? "" : String(at / second), version: simulator.version }) ?? "#s=" + await pack(text);
    },

    isLink: (fragment) => /^#(.*&)?(s|scenario|task)=/.test(fragment),

    // isTame reports whether a spec may run unasked: it is a scenario of the library, with no more than a few clicks would add.
    isTame: ({ files, set, variant = "", commands = [], longer = 0 }) => !files && !set && variant.split(", ").every(isVariant) && longer <= hour &&
      commands.length <= 10 && commands.every(({ at, line, step = "" }) => at <= 48 * hour && line.length <= 200 && step.length <= 400),

    // page returns the address for a link to a spec. A scenario of the library has a page of its own, which gives the link a preview.
    page({ main, files }) {
      const name = main.replace(/\.yaml$/, ""), previewed = !files && location.protocol !== "file:" && window.library?.scenarios.some((s) => s.name === name);
      return previewed ? new URL(`s/${name}.html`, location.href).href : location.href.split("#")[0];
    },

    // read also says whether the link is foreign: whether it can hold anything of the sender's.
    async read(fragment) {
      const asked = new URLSearchParams(fragment.slice(1));
      if (asked.has("task")) return ofTask(asked.get("task"));
      return asked.has("s") ? { ...parse(await unpack(asked.get("s"))), foreign: true } : readable(asked);
    },
  };
}
