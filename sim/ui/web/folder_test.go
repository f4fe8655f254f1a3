package web_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/ui/web"
	"statefulsim/sim/ui/web/wasm"
)

// mockRuntime takes the place of Go, with calls that do what the real simulator does only after a bug or after minutes.
const mockRuntime = `
globalThis.fs = {};
globalThis.Go = class {
  ticks = 0n;
  importObject = {gojs: {"runtime.nanotime1": sp => this.mem.setBigInt64(sp + 8, ++this.ticks * 3_000_000_000n, true)}};
  run({exports}) {
    let calls = 0;
    this.mem = new DataView(new ArrayBuffer(256));
    const clock = (_, i) => (this.importObject.gojs["runtime.nanotime1"](i), Number(this.mem.getBigInt64(i + 8, true)) / 3e9);
    const readings = n => [...new Set(Array.from({length: n}, clock))].join();
    let between = readings(2);
    globalThis.simCall = (name, args) => {
      calls++;
      if (name === "forever") for (simProgress("1");;);
      if (name === "rare" && exports.mem.buffer.byteLength === 1 << 16) return void this.exit(75);
      if (name === "clock") {
        queueMicrotask(() => between = readings(2));
        return JSON.stringify({value: between + " then " + readings(130)});
      }
      if (name === "grow") exports.mem.grow(8200);
      if (name === "panic") return void fs.writeSync(2, new TextEncoder().encode("panic: boom\n"));
      return JSON.stringify(name === "bug" || name === "mistake" ? {error: {what: name, bug: name === "bug"}} : {value: calls});
    };
    return new Promise(() => {});
  }
};
`

// mockProgram returns a packed program that only exports a memory. Each version has other bytes.
func mockProgram(t *testing.T, pages, version byte) []byte {
	var packed bytes.Buffer
	w := brotli.NewWriter(&packed)
	_, err := w.Write(fmt.Appendf(nil, "\x00asm\x01\x00\x00\x00\x05\x03\x01\x00%c\x07\x07\x01\x03mem\x02\x00\x00\x02\x01%c", pages, version))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	return packed.Bytes()
}

// mockSite returns a site with mock programs. The slim one has one page of memory, and lacks the call "rare".
func mockSite(t *testing.T, version byte) *web.Site {
	site, err := web.New(&wasm.Simulator{Stamp: wasm.Stamp{Version: string(version)}, Packed: mockProgram(t, 1, version), Whole: mockProgram(t, 2, version),
		Runtime: []byte(mockRuntime), Licenses: []byte("Go's terms")}, web.Address{})
	require.NoError(t, err)
	site.Add("docs/mock.html", []byte(`<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,"><body><script src="../simulator.js"></script>`))
	return site
}

func TestWritingAgain(t *testing.T) {
	old, dir := mockSite(t, 'a'), filepath.Join(t.TempDir(), "new", "site")
	old.Add("gone/deep/a.js", nil)
	require.NoError(t, old.Write(dir))
	site := mockSite(t, 'b')
	require.NoError(t, site.Write(dir))
	require.NoDirExists(t, filepath.Join(dir, "gone"))
	packed, _ := filepath.Glob(filepath.Join(dir, "simulator", "*.bin"))
	require.Len(t, packed, 2)
	simulator, err := wasm.Read(os.DirFS(filepath.Join(dir, wasm.Dir)))
	require.NoError(t, err)
	require.Equal(t, "b", simulator.Stamp.Version)

	mine := filepath.Join(dir, "docs", "mine.txt")
	require.NoError(t, os.WriteFile(mine, nil, 0o644))
	require.ErrorContains(t, site.Write(dir), "contains docs/mine.txt, which sim web did not write")
	require.NoError(t, os.Rename(mine, filepath.Join(dir, "files.txt")))
	require.ErrorContains(t, site.Write(dir), "which sim web did not write", "a list that is not ours vouches for nothing")
}

func TestTheVersionFollowsTheFiles(t *testing.T) {
	site := mockSite(t, 'a')
	before := site.Files()
	require.Equal(t, before, mockSite(t, 'a').Files())
	site.Add("app.css", nil)
	require.NotEqual(t, before["sw.js"], site.Files()["sw.js"])
	require.Contains(t, string(before["sw.js"]), `"docs/mock.html"`)
	for _, part := range []string{"brotli-dec-wasm", "CodeMirror", "Go's terms"} {
		require.Contains(t, strings.ToLower(string(before["licenses.txt"])), strings.ToLower(part))
	}
}

func TestEveryPageHasThePolicy(t *testing.T) {
	site := mockSite(t, 'a')
	site.Add("a.html", []byte(`<meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="old"><style>a{}</style><script>b()</script><script type="application/json">1</script>`))
	files := site.Files()
	policies := regexp.MustCompile(`Content-Security-Policy" content="([^"]*)"`)
	require.Equal(t, "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; worker-src 'self' blob:; connect-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'",
		policies.FindStringSubmatch(string(files[web.Index]))[1])
	own := policies.FindAllStringSubmatch(string(files["a.html"]), -1)
	require.Len(t, own, 1)
	require.Contains(t, own[0][1], "'wasm-unsafe-eval' 'sha256-cf242PFc/kb7xD0Qzhsmd9vvRkc+cWFmbi+k+YvtdKc='; style-src 'self' 'sha256-X1RutGBrXCt9KkSaXMK7tHftWiRscFHOhxsS8tv8hBk=';")
}
