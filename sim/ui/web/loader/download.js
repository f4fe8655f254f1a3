// How the simulator arrives. It travels as Brotli bytes, so that its size does not depend on what the host compresses.

// programOf describes a download. tell gets the number of bytes that have arrived.
const programOf = (name, size, tell) => ({name, size, tell, storedAs: new URL(name + ".wasm", root), packedAs: new URL(name + ".bin", root)});
const first = programOf(build.name, build.size, received => announce("progress", {received}));

// compile returns a compiled program. An error has a "reason", which is the key of a phrase.
async function compile(program) {
  if (!isModern()) throw because("old");
  const stored = await compileStored(program);
  if (stored) return stored;
  let trouble = null; // the compiler reports a broken stream in words of its own
  let bytes = unpacked(fromDisk ? packedOnDisk(program) : packedOnHost(program), error => { trouble = error; });
  let stores = null;
  const cache = await store();
  if (cache) {
    const [one, other] = bytes.tee();
    bytes = one;
    stores = cache.put(program.storedAs, asWasm(other)).catch(() => {}); // a full disk only costs the next visit a download
  }
  try {
    const module = await WebAssembly.compileStreaming(asWasm(bytes));
    stores?.then(() => tidy(program));
    return module;
  } catch (error) {
    if (trouble?.reason === "damaged") await cache?.delete(program.packedAs); // or each retry would get the same bytes from the service worker
    stores?.then(() => cache.delete(program.storedAs));
    throw trouble ?? because("compile", error);
  }
}

const because = (reason, cause) => Object.assign(new Error(phrase(reason), {cause}), {reason});
const asWasm = stream => new Response(stream, {headers: {"Content-Type": "application/wasm"}});

function isModern() {
  return typeof WebAssembly === "object" && [WebAssembly.compileStreaming, window.Worker, window.DecompressionStream].every(f => typeof f === "function");
}

// compileStored returns the simulator of an earlier visit, or null.
async function compileStored({storedAs, size, tell}) {
  try {
    const stored = await (await store())?.match(storedAs);
    if (!stored) return null;
    tell(size);
    // Chromium keeps optimised code only for what it has fetched, so the same bytes take the way through the service worker if there is one.
    const served = service?.controller?.scriptURL === new URL("sw.js", root).href;
    return await WebAssembly.compileStreaming(served ? fetch(storedAs).then(response => response.ok ? response : stored, () => stored) : stored);
  } catch {
    return null; // the download replaces what is damaged
  }
}

async function* packedOnHost({packedAs, size, tell}) {
  const response = await fetch(packedAs).catch(error => { throw because("network", error); });
  if (!response.ok) throw because(response.status === 404 ? "missing" : "network");
  const reader = response.body.getReader();
  try {
    for (let received = 0; ;) {
      const {done, value} = await unlessStalled(reader.read()).catch(error => { throw because("network", error); });
      if (done) return;
      tell(Math.min(received += value.length, size));
      yield value;
    }
  } finally {
    reader.cancel().catch(() => {});
  }
}

// unlessStalled rejects if nothing arrives for a long time. Browsers wait for minutes on a connection that has died.
function unlessStalled(promise) {
  let timer;
  return Promise.race([promise, new Promise((_, reject) => { timer = setTimeout(reject, patience); })]).finally(() => clearTimeout(timer));
}

// A page from a disk can load scripts and nothing else, so the same bytes are there in base64 too.
async function* packedOnDisk({name, size, tell}) {
  const pieces = await dataOf(name + ".js", "simulatorBytes");
  tell(size);
  yield* pieces;
}

// dataOf runs a script of the site, and takes the global that it sets.
function dataOf(file, name) {
  return new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement("script"), {src: new URL(file, root)});
    script.onload = script.onerror = () => {
      if (window[name]) resolve(window[name]);
      else reject(because(fromDisk ? "missing" : "network"));
      delete window[name];
      script.remove();
    };
    document.head.append(script);
  });
}

// unpacked returns the stream of WebAssembly that a worker makes of the pieces.
function unpacked(pieces, failed) {
  let worker, ended = false;
  return new ReadableStream({start(out) {
    const end = error => {
      if (ended) return;
      ended = true;
      worker?.terminate();
      if (!error) return out.close();
      failed(error);
      out.error(error);
    };
    (async () => {
      const decoder = knowsBrotli() ? null : await dataOf("brotli.js", "simulatorDecoder");
      worker = workerOf((decoder?.script ?? "") + build.unpacker);
      worker.onerror = event => { event.preventDefault(); end(because("compile")); };
      worker.onmessage = ({data}) => {
        if (data.bytes) ended || out.enqueue(data.bytes);
        else end(data.broken ? because("damaged") : null);
      };
      worker.postMessage({decoder: decoder?.wasm});
      for await (const piece of pieces) {
        if (ended) return;
        worker.postMessage({piece});
      }
      worker.postMessage({});
    })().catch(error => end(error.reason ? error : because("compile", error)));
  }, cancel() {
    ended = true;
    worker?.terminate();
  }});
}
