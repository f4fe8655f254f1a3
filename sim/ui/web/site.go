package web

import (
	"embed"
	"encoding/json"
	"io/fs"
	"maps"
	"path"
	"strings"

	"statefulsim/sim/ui/web/wasm"
	"statefulsim/sim/view/report/html"
)

//go:embed parts loader preview.png
var embedded embed.FS

// Index is the page to open.
const Index = "index.html"

// Site is the files of the folder.
type Site struct {
	Level int // of Brotli, for the files that work offline; wasm.Quick by default

	simulator *wasm.Simulator
	address   Address
	files     map[string][]byte // those that the service worker stores
	previews  map[string][]byte // those for chat programs, which no visitor has to download
}

// New returns the site with the page for playing. It plays the first run, so no other run may be under way.
func New(simulator *wasm.Simulator, at Address) (*Site, error) {
	s := &Site{simulator: simulator, address: at, files: map[string][]byte{}, previews: map[string][]byte{previewPicture: []byte(text(previewPicture))}}
	first, err := firstScript()
	if err != nil {
		return nil, err
	}
	licenses := "sim is under the Apache License 2.0. The site also has the following software.\n" + wasm.Rule + text("loader/brotli/LICENSE.txt")
	for name, content := range filesOf(sub(embedded, "parts")) {
		switch {
		case strings.HasSuffix(name, "LICENSE.txt"):
			licenses += wasm.Rule + string(content)
		case name == Index:
			s.Add(name, at.front(content))
		default:
			s.Add(name, content)
		}
	}
	style, script := html.Hosted()
	s.Add("report.css", []byte(style))
	s.Add("report.js", []byte(script))
	s.Add("first.js", first)
	listed, err := listedScenarios()
	if err != nil {
		return nil, err
	}
	s.Add("library.js", libraryScript(listed))
	for _, one := range listed {
		s.previews["s/"+one.Name+".html"] = at.previewPage(one)
	}
	s.Add("simulator.js", s.loaderScript())
	s.Add("brotli.js", decoderScript())
	s.Add("licenses.txt", append([]byte(licenses), simulator.Licenses...))
	return s, nil
}

// Add puts a file into the site, and among those that work offline. Its name is relative, with slashes: "learn/index.html".
//
// A page gets the site's Content-Security-Policy instead of its own, and must have <meta charset="utf-8">. The policy allows the files of the site,
// and the page's own script and style elements. Add("docs/a.html", …) reaches the simulator with <script src="../simulator.js">.
func (s *Site) Add(name string, content []byte) {
	if path.Ext(name) == ".html" {
		content = guarded(content)
	}
	s.files[name] = content
}

// Files returns all files of the folder by name.
func (s *Site) Files() map[string][]byte {
	all := s.offlineFiles()
	for name, packed := range s.simulator.Programs() {
		all[path.Join(wasm.Dir, name+".js")] = diskScript(packed)
	}
	for name, content := range s.simulator.Files() {
		all[path.Join(wasm.Dir, name)] = content
	}
	maps.Copy(all, s.files)
	maps.Copy(all, s.previews)
	return all
}

// Download returns the size of the simulator that every visitor gets, in bytes on the wire.
func (s *Site) Download() int { return len(s.simulator.Packed) }

func (s *Site) simulatorName() string { return path.Join(wasm.Dir, s.simulator.Name()) }

// filesOf yields all embedded files by name.
func filesOf(files fs.FS) func(func(string, []byte) bool) {
	return func(yield func(string, []byte) bool) {
		must(0, fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() && !yield(name, must(fs.ReadFile(files, name))) {
				return fs.SkipAll
			}
			return err
		}))
	}
}

func sub(files fs.FS, dir string) fs.FS { return must(fs.Sub(files, dir)) }

// text returns the embedded files, one after the other.
func text(names ...string) (all string) {
	for _, name := range names {
		all += string(must(embedded.ReadFile(name)))
	}
	return all
}

// literal returns a value as JavaScript.
func literal(v any) string { return string(must(json.Marshal(v))) }

// must is for what cannot fail: reading embedded files, writing to memory, and marshalling plain data.
func must[V any](v V, err error) V {
	if err != nil {
		panic(err)
	}
	return v
}
