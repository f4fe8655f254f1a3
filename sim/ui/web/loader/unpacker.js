// The worker that unpacks the simulator. It gets {decoder}, then each {piece} as bytes or base64, then {}. It answers {bytes} many times, and
// then {} or {broken}. If the browser does not know Brotli, decoder is the WebAssembly that decoder.js needs.

onmessage = async ({data: {decoder}}) => {
  const packed = new ReadableStream({start(out) {
    onmessage = ({data: {piece}}) => piece ? out.enqueue(bytesOf(piece)) : out.close();
  }});
  const unpack = decoder ? await decoderOf(decoder) : new DecompressionStream("brotli");
  try {
    await packed.pipeThrough(unpack).pipeTo(new WritableStream({write: bytes => bytes.length && postMessage({bytes}, [bytes.buffer])}));
    postMessage({});
  } catch {
    onmessage = null;
    postMessage({broken: true});
  }
};
