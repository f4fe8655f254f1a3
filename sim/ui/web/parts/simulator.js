// The simulator, for any page of the site, also in a subfolder. A page needs one line, before the scripts that use it:
//
//   <script src="simulator.js"></script>       downloads the simulator once the page has loaded, unless the user saves data
//   <script src="simulator.js" data-wait>      downloads it only for load() or for a call
//
// The script tells the user itself about the download, a failure and its retry, and a new version. It does so in the element with the id
// "simulator-state", or else in a corner of the window, in the language of <html lang>. "Works offline now" goes to "simulator-offline", or else below the page.
//
//   simulator.version         the version of sim
//   simulator.state           "absent", "loading", "ready" or "failed"
//   simulator.ready           whether the state is "ready"
//   simulator.size, .received the bytes of the download, and how many of them have arrived
//   simulator.offline         whether the site now works without a network
//   simulator.load()          a promise that the simulator is compiled. It rejects if this attempt fails; the next load() tries again
//   simulator.addEventListener(type, f)   for "progress", "ready", "failure" and "offline"; "change" follows each of them
//   simulator.worker()        a worker. It costs nothing before its first call, and about 100 MB after it. All share the compiled code
//   simulator.textOf(blob)    a promise of the text of a user's file, in any encoding that the command line reads. It rejects for what is not text
//
//   worker.call(name, args, onProgress)   a promise of the value that package sim/ui/web/worker answers. onProgress gets parsed JSON.
//                             A worker does its calls one after the other. A call loads the simulator and waits for it, also through a failed
//                             download and its retry. After 60 s the user is asked whether to stop
//   worker.stop()             rejects the running call and those that wait, and frees the memory. The next call starts afresh
//   worker.busy               whether a call is running or waiting
//
// Some calls need a second download, the whole program: checks, alerting rules, custom resources. The worker fetches it and repeats the call, which
// may then report its progress twice. If that download fails, the call rejects with {needsWhole: true} and says why, and the worker goes on with the next.
//
// A call rejects with an Error that also has {what, problems, bug, stopped}. "stopped" means that stop() or the user ended it. "bug" means that the
// fault is ours, and "details" may then have Go's stack. A worker replaces itself after a bug and above 512 MB, so callers need not care.
//
// Package web puts "build" before this file and the files of ../loader after it, in one block.
const simulator = Object.assign(new EventTarget(), {
  version: build.version, state: "absent", ready: false, size: build.size, received: 0, offline: false, load, textOf, worker: () => new Runner(),
});
window.simulator = simulator;

const mostMemory = 512 << 20; // the memory of WebAssembly never shrinks
const patience = 60_000;
const ownScript = document.currentScript;
const root = new URL(".", ownScript.src);
const fromDisk = root.protocol === "file:";

function announce(type, changes) {
  Object.assign(simulator, changes);
  simulator.dispatchEvent(new Event(type));
  simulator.dispatchEvent(new Event("change"));
}

let attempt = null; // the promise of the present or the successful attempt to load
let arrive;
const compiled = new Promise(resolve => { arrive = resolve; });

function load() {
  if (attempt) return attempt;
  attempt = compile(first).then(module => {
    arrive(module);
    announce("ready", {state: "ready", ready: true});
  }, error => {
    attempt = null;
    announce("failure", {state: "failed", error});
    throw error;
  });
  attempt.catch(() => {}); // the notice tells the user, so callers need not
  announce("progress", {state: "loading", received: 0});
  return attempt;
}

// A worker from a blob inherits the page's Content-Security-Policy, and also starts from a disk. One from an address does neither.
const blobs = new Map();
function workerOf(source) {
  if (!blobs.has(source)) blobs.set(source, URL.createObjectURL(new Blob([source], {type: "text/javascript"})));
  return new Worker(blobs.get(source));
}

const failure = error => Object.assign(new Error(error.what), {bug: false, stopped: false}, error, {problems: error.problems ?? []});

// UTF-8 needs no download: the simulator handles its line ends and marks when it parses the text.
async function textOf(blob) {
  const text = await blob.text();
  if (!/[\0\ufffd]/.test(text)) return text;
  const data = btoa(Array.from(new Uint8Array(await blob.arrayBuffer()), byte => String.fromCharCode(byte)).join(""));
  const worker = new Runner();
  return worker.call("decode", {name: blob.name, data}).finally(() => worker.stop());
}

class Runner {
  #calls = []; // the first is running, or waits for the simulator
  #running = null;
  #thread = null;
  #module = null; // of the thread
  #timer = 0;

  get busy() { return this.#calls.length > 0; }

  call(name, args = {}, onProgress = null) {
    return new Promise((resolve, reject) => {
      this.#calls.push({name, args: JSON.stringify(args), onProgress, resolve, reject});
      load();
      this.#next();
    });
  }

  stop() {
    this.#end();
    this.#settle();
    for (const call of this.#calls.splice(0)) call.reject(failure({what: phrase("stopped"), stopped: true}));
  }

  async #next() {
    const module = await compiled;
    if (this.#running || !this.busy) return;
    this.#running = this.#calls[0];
    if (!this.#thread) this.#begin(whole.module ?? module);
    this.#thread.postMessage({name: this.#running.name, args: this.#running.args});
    this.#wait();
  }

  #begin(module) {
    this.#module = module;
    const thread = this.#thread = workerOf(build.worker);
    thread.onmessage = ({data}) => thread === this.#thread && this.#hear(data);
    thread.onerror = event => {
      event.preventDefault();
      thread.onmessage({data: {died: event.message ?? ""}});
    };
    thread.postMessage({module});
  }

  #hear({progress, answer, memory, died, status}) {
    const call = this.#running;
    if (progress !== undefined) return call?.onProgress?.(JSON.parse(progress));
    if (call && status === build.lacks && whole.size > 0 && this.#module !== whole.module) return this.#repeatInWhole(call);
    const said = died === undefined ? JSON.parse(answer) : {error: {what: phrase("died"), bug: true, details: died}};
    if (said.error?.bug || memory > mostMemory) this.#end();
    if (call) this.#finish(said);
  }

  async #repeatInWhole(call) {
    this.#end();
    this.#settle();
    this.#running = call; // the others wait, but nobody is asked about a long run
    const error = await loadWhole().catch(error => error);
    if (this.#running !== call) return; // it was stopped
    if (error) return this.#finish({error: {what: `${phrase("needsWhole")} ${error.message}`, needsWhole: true}});
    this.#settle();
    this.#next();
  }

  #finish({value, error}) {
    this.#settle();
    const call = this.#calls.shift();
    if (error) call.reject(failure(error));
    else call.resolve(value);
    this.#next();
  }

  #wait() {
    this.#timer = setTimeout(() => ask(this, {name: this.#running.name, wait: () => this.#wait(), stop: () => this.stop()}), patience);
  }

  #settle() {
    this.#running = null;
    clearTimeout(this.#timer);
    withdraw(this);
  }

  #end() {
    this.#thread?.terminate();
    this.#thread = null;
  }
}

const savesData = navigator.connection?.saveData === true;
const waits = "wait" in ownScript.dataset;

function afterLoad(f) {
  if (document.readyState === "complete") setTimeout(f);
  else addEventListener("load", () => setTimeout(f));
}

afterLoad(async () => {
  if (!waits && (!savesData || fromDisk || await isStored(first)) && simulator.state === "absent") load();
});
