// The worker that unpacks the simulator. It gets {decoder}, then each {piece} as bytes or base64, then {}. It answers {bytes} many times, and
// then {} or {broken}. If the browser does not know Brotli, the script of brotli/ comes before this one, and decoder is its WebAssembly.

const bytesOf = piece => typeof piece !== "string" ? piece : Uint8Array.fromBase64?.(piece) ?? Uint8Array.from(atob(piece), c => c.charCodeAt(0));

async function decoderOf(gzipped) {
  const wasm = new Response(new Blob([bytesOf(gzipped)]).stream().pipeThrough(new DecompressionStream("gzip")));
  brotli.initSync({module: await WebAssembly.compile(await wasm.arrayBuffer())});
  const stream = new brotli.DecompressStream(), codes = brotli.BrotliStreamResultCode;
  let code;
  return new TransformStream({
    transform(piece, out) {
      do {
        const result = stream.decompress(piece, 1 << 20);
        code = result.code;
        piece = piece.subarray(result.input_offset);
        out.enqueue(result.buf);
        result.free();
      } while (code === codes.NeedsMoreOutput);
    },
    flush() {
      if (code !== codes.ResultSuccess) throw new Error("the stream is cut short");
    },
  });
}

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
