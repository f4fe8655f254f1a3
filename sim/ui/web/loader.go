package web

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/andybalholm/brotli"

	"statefulsim/controller/slim"
	"statefulsim/sim/ui/web/wasm"
)

// serviceWorker has to be at the root of the site, to serve all of it.
const serviceWorker = "sw.js"

// loaderScript returns simulator.js. The scripts of its workers are texts in it, because they start from blobs.
func (s *Site) loaderScript() []byte {
	build := literal(map[string]any{
		"version": s.simulator.Stamp.Version, "name": s.simulatorName(), "size": len(s.simulator.Packed),
		"wholeName": s.simulatorName() + wasm.WholeSuffix, "wholeSize": len(s.simulator.Whole), "lacks": slim.Status,
		"worker": string(s.simulator.Runtime) + text("loader/worker.js"), "unpacker": text("loader/decoder.js", "loader/unpacker.js"),
	})
	return []byte("(() => {\n\"use strict\";\nconst build = " + build + ";\n" +
		text("parts/simulator.js", "loader/decoder.js", "loader/download.js", "loader/whole.js", "loader/offline.js", "loader/notices.js") + "})();\n")
}

// decoderScript returns brotli.js, for browsers whose DecompressionStream does not know Brotli.
func decoderScript() []byte {
	program := gzipped([]byte(text("loader/brotli/brotli_dec_wasm_bg.wasm")))
	return []byte("self.simulatorDecoder = " + literal(map[string]any{"script": decoderGlue(), "wasm": program}) + ";\n")
}

// decoderGlue returns the script of the decoder. It is kept as it was published, which is as a module. A page from a disk cannot start a worker from
// one, so its exports become an object.
func decoderGlue() string {
	script := text("loader/brotli/brotli_dec_wasm.js")
	script = regexp.MustCompile(`export\{(\w+) as initSync.*`).ReplaceAllString(script, "return {initSync: $1, DecompressStream, BrotliStreamResultCode};")
	script = strings.NewReplacer("export ", "", "import.meta.url", "location").Replace(script)
	return "const brotli = (() => {" + script + "})();\n"
}

// diskScript returns the simulator as a script, for a page from a disk. It is in pieces, so that compiling begins while most is still packed.
func diskScript(packed []byte) []byte {
	return []byte("window.simulatorBytes = " + literal(slices.Collect(slices.Chunk(packed, 1<<17))) + ";\n")
}

// offlineFiles returns sw.js, and the one download that has all files which it stores. That is a seventh of their size on a host that does not
// compress, and cannot mix two versions. The version is a hash, so browsers see an update exactly if something has changed.
func (s *Site) offlineFiles() map[string][]byte {
	var all []byte
	var listed [][]any
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		all, listed = append(all, s.files[name]...), append(listed, []any{name, len(s.files[name])})
	}
	script := decoderGlue() + text("loader/decoder.js", "loader/sw.js")
	version := fmt.Sprintf("%.8x", sha256.Sum256(slices.Concat([]byte(script+literal(listed)), all)))
	pack := "offline-" + version + ".pack"
	site := map[string]any{"version": version, "pack": pack, "files": listed, "simulator": s.simulatorName(), "suffixes": []string{""}}
	if s.simulator.Whole != nil {
		site["suffixes"] = []string{"", wasm.WholeSuffix}
	}
	var packed bytes.Buffer
	w := brotli.NewWriterOptions(&packed, brotli.WriterOptions{Quality: cmp.Or(s.Level, wasm.Quick), LGWin: 24})
	must(w.Write(all))
	must(0, w.Close())
	return map[string][]byte{serviceWorker: []byte("\"use strict\";\nconst site = " + literal(site) + ";\n" + script), pack: packed.Bytes()}
}

func gzipped(data []byte) []byte {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	must(w.Write(data))
	must(0, w.Close())
	return packed.Bytes()
}
