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
    const answer = simCall(name, args);
    if (typeof answer !== "string") throw new Error("the program has exited");
    postMessage({answer, memory: memory.buffer.byteLength});
  } catch (error) {
    postMessage({died: printed + error, status});
  }
  printed = "";
};
