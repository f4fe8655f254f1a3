package web_test

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/andybalholm/brotli"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/browser"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/ui/web/wasm"
)

// notSlim are the packages that the slim program must not import, with all below them. An import alone brings what its initialisers reach.
var notSlim = regexp.MustCompile(`^(statefulsim/(sim/check|sim/check/rules|sim/alerts/rules|tui(/.*)?|` +
	`controller/api(/(discovery|managed)(/.*)?)?)$|` +
	`github\.com/(prometheus|spf13/cobra)|go\.opentelemetry\.io|cel\.dev/cel-go|sigs\.k8s\.io/structured-merge-diff/v\d+/typed|` +
	`k8s\.io/(apiextensions-apiserver|apiserver|client-go|component-base|api/admissionregistration))`)

// goForSlim runs a go command with the flags of the slim program, and returns what it prints.
func goForSlim(t *testing.T, command string, flags ...string) string {
	cmd := exec.Command("go", slices.Concat([]string{command}, wasm.Flags("slim"), flags, []string{"statefulsim/cmd/web"})...)
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%.2000s", out)
	return string(out)
}

func TestTheSlimProgramImportsNothingLarge(t *testing.T) {
	listed := goForSlim(t, "list", "-deps", "-f", `{{range .Imports}}{{$.ImportPath}} {{.}}{{"\n"}}{{end}}`)
	require.Contains(t, listed, "statefulsim/sim/internal/world statefulsim/controller/slim\n")
	for line := range strings.Lines(listed) {
		if from, to, _ := strings.Cut(strings.TrimSpace(line), " "); notSlim.MatchString(to) && !notSlim.MatchString(from) {
			t.Errorf("%s imports %s, which is too large for the first download: see package slim", from, to)
		}
	}
}

// Once anything can look a method up by a name that is not constant, as templates do, the linker keeps all exported methods. That adds megabytes.
func TestTheSlimProgramLooksUpNoMethods(t *testing.T) {
	heavy.Test(t)
	simulator, err := theSimulator()
	require.NoError(t, err)
	if simulator.Whole == nil {
		t.Skip("SIM_WEB_SIMULATOR has no slim program")
	}
	hasUnusedMethod := func(packed []byte) bool {
		program, err := io.ReadAll(brotli.NewReader(bytes.NewReader(packed)))
		require.NoError(t, err)
		return bytes.Contains(program, []byte("k8s.io/api/core/v1.PodSpec.SwaggerDoc"))
	}
	if hasUnusedMethod(simulator.Packed) {
		t.Fatal("the linker keeps all methods, because of:\n" + firstLookUp(goForSlim(t, "build", "-ldflags=-dumpdep", "-o", os.DevNull)))
	}
	require.True(t, hasUnusedMethod(simulator.Whole), "the whole program has templates, so this test would no longer notice them")
}

// firstLookUp returns the chain by which the linker first reaches a function that looks up methods.
func firstLookUp(dump string) (chain string) {
	flags, reachedFrom := regexp.MustCompile(` (<\w+>)+`), map[string]string{}
	for line := range strings.SplitSeq(dump, "\n") {
		from, to, _ := strings.Cut(flags.ReplaceAllString(line, ""), " -> ")
		reachedFrom[to] = from
		if strings.HasSuffix(line, "<ReflectMethod>") {
			for ; to != "" && len(chain) < 4000; to = reachedFrom[to] {
				chain += "  " + to + "\n"
			}
			break
		}
	}
	return chain
}

func TestACallThatNeedsTheWholeProgram(t *testing.T) {
	heavy.Test(t)
	dir := written(t, mockSite(t, 'a'))
	files := http.FileServer(http.Dir(dir))
	var downloads atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, wasm.WholeSuffix+".bin") && downloads.Add(1) == 1 {
			w.Header().Set("Content-Length", "1000") // and then the connection ends
			return
		}
		files.ServeHTTP(w, r)
	}))
	defer server.Close()
	tab := open(t, server.URL+"/docs/mock.html")
	outcomes := func(names string) []any {
		return browser.Await[[]any](tab, `(w => Promise.all(`+names+`.map(name => w.call(name).catch(e => e.bug ? "bug" : e.what))))(simulator.worker())`)
	}
	tab.Until(says("mostlyOffline"))
	require.Equal(t, []any{1.0, 2.0}, outcomes(`["count", "count"]`))
	require.Zero(t, downloads.Load())
	require.Equal(t, []any{"This needs the rest of the simulator (0.0 MB). The simulator could not be downloaded. Check your connection.", 1.0}, outcomes(`["rare", "count"]`))
	require.Equal(t, []any{1.0, 1.0, 2.0, 3.0}, outcomes(`["count", "rare", "count", "rare"]`), "the whole program takes over, and counts from 1")
	require.Equal(t, []any{1.0, 2.0}, outcomes(`["count", "rare"]`), "a new worker begins with it")
	require.EqualValues(t, 2, downloads.Load())

	tab.Until(says("offline"))
	server.Close()
	for _, address := range []string{server.URL, "file://" + filepath.ToSlash(dir)} {
		tab.Do(chromedp.Navigate(address + "/docs/mock.html"))
		require.Equal(t, []any{1.0, 1.0}, outcomes(`["count", "rare"]`), address)
	}
}
