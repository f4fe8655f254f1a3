// Brotli for browsers whose DecompressionStream does not know it. The script of brotli/ comes before this one.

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

function knowsBrotli() {
  try {
    return Boolean(new DecompressionStream("brotli"));
  } catch {
    return false;
  }
}
