// The worker that runs the simulator. Go's wasm_exec.js comes before this script. It gets {module}, and then {name, args} for each call. It answers
// {progress} many times, and then {answer, memory} or {died, status}.

let printed = ""; // Go prints a panic before it exits
const text = new TextDecoder();
fs.writeSync = (_, bytes) => {
  if (printed.length < 1 << 16) printed += text.decode(bytes, {stream: true});
  return bytes.length;
};
globalThis.simProgress = progress => postMessage({progress});

const go = new Go();
go.env = {GOGC: "400"}; // as in the sim command; set here, it also spares the collections while Go initialises its packages
let started, status;
go.exit = code => { status = code; };

// Go reads the clock at each switch between goroutines, 180,000 times in a short run, and a browser's clock is slow. No run depends on real time,
// so during a call one reading serves many times. Between calls each is fresh, since Go's timers wake it then.
const usesOfReading = 64;
const readClock = go.importObject.gojs["runtime.nanotime1"];
let uses = null, low = 0, high = 0; // uses is null between calls
go.importObject.gojs["runtime.nanotime1"] = sp => {
  const result = (sp >>> 0) + 8;
  if (uses === null || uses++ % usesOfReading === 0) {
    readClock(sp);
    low = go.mem.getInt32(result, true);
    high = go.mem.getInt32(result + 4, true);
  }
  go.mem.setInt32(result, low, true);
  go.mem.setInt32(result + 4, high, true);
};

async function start(module) {
  const instance = await WebAssembly.instantiate(module, go.importObject);
  const ended = go.run(instance); // it returns when main waits for calls
  if (typeof simCall !== "function") await ended;
  return instance.exports.mem;
}

onmessage = async ({data: {module, name, args}}) => {
  if (module) return void (started = start(module)).catch(() => {}); // the first call reports it
  try {
    const memory = await started;
    uses = 0;
    const answer = simCall(name, args);
    if (typeof answer !== "string") throw new Error("the program has exited");
    postMessage({answer, memory: memory.buffer.byteLength});
  } catch (error) {
    postMessage({died: printed + error, status});
  }
  printed = "";
  uses = null;
};
