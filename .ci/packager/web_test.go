package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

func TestSite(t *testing.T) {
	site := fstest.MapFS{"index.html": {}, "learn/index.html": {}, "simulator/about.json": {}, "simulator/sim-1.bin": {}, "simulator/sim-1.js": {}, "simulator/wasm_exec.js": {}}
	r := &release{out: t.TempDir(), version: "1.2.0", at: time.Unix(1e9, 0).UTC()}
	archive := filepath.Join(r.out, "sim_1.2.0_web.zip")
	simulator, err := r.packSite(site)
	if err != nil {
		t.Fatal(err)
	}
	const dir = "sim_1.2.0_web/"
	want(t, "zip", zipped(t, archive), dir+"index.html", dir+"learn/index.html",
		dir+"simulator/about.json", dir+"simulator/sim-1.bin", dir+"simulator/sim-1.js", dir+"simulator/wasm_exec.js")
	var names []string
	for _, f := range simulator {
		names = append(names, f.name)
	}
	want(t, "simulator", names, "share/sim/simulator/about.json", "share/sim/simulator/sim-1.bin", "share/sim/simulator/wasm_exec.js")

	first, _ := os.ReadFile(archive)
	site["index.html"].ModTime = time.Now()
	_, err = r.packSite(site)
	if second, _ := os.ReadFile(archive); err != nil || !bytes.Equal(first, second) {
		t.Errorf("the same site gives another archive: %v", err)
	}

	site["simulator/sim-1-whole.bin"] = &fstest.MapFile{Data: make([]byte, mostDownload+1)}
	if simulator, err := r.packSite(site); err != nil || len(simulator) != len(names)+1 {
		t.Errorf("the second download has no limit and is part of the packages, but there are %d files: %v", len(simulator), err)
	}

	site["simulator/sim-1.bin"].Data = make([]byte, mostDownload+1)
	if _, err := r.packSite(site); err == nil || !strings.Contains(err.Error(), "the limit is 12.8 MB") {
		t.Errorf("a simulator above the limit gives %v", err)
	}
}
