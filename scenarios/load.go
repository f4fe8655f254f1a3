package scenarios

import (
	"embed"
	"errors"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/beside"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/source"
)

//go:embed *.yaml manifests
var embedded embed.FS

// Load reads the chosen runs of the scenario in a file, which may be a pipe. If there is no such file and file is a name rather than a path,
// it loads the embedded scenario of that name. If the content of the file is wrong, the error has type Problems.
//
// The file may be a symbolic link to anywhere, because the user named it. The files that it refers to must be in its directory.
func Load(file string, c Choice) ([]*Scenario, error) {
	data, err := source.ReadScenario(file)
	isDir := errors.Is(err, source.ErrDirectory)
	switch {
	case err == nil:
	case (path.Ext(file) == "" && filepath.Base(file) == file || slices.Contains(embeddedNames(), file)) && (isDir || errors.Is(err, fs.ErrNotExist)):
		return find(file, c)
	case isDir:
		return nil, Problems{{Pos: Pos{File: file}, What: "this is a directory, not a scenario", Cure: "use the path of a scenario file in it"}}
	case errors.Is(err, fs.ErrNotExist):
		return nil, Problems{{Pos: Pos{File: file}, What: "the file does not exist", Cure: source.MissingFileCure(file, embeddedNames())}}
	default:
		return nil, unreadable(file, err)
	}
	return beside.Parse(file, data, c)
}

// LoadFS is Load for the file with this path in fsys. It reads nothing else: neither the disk nor the embedded scenarios.
func LoadFS(fsys fs.FS, file string, c Choice) ([]*Scenario, error) {
	data, err := source.ReadFS(fsys, file, source.MaxSessionBytes)
	if err != nil {
		return nil, unreadable(file, err)
	}
	dir, err := fs.Sub(fsys, path.Dir(file))
	if err != nil {
		return nil, unreadable(file, err)
	}
	return beside.ParseFS(file, data, dir, c)
}

func unreadable(file string, err error) Problems {
	if errors.Is(err, fs.ErrNotExist) {
		return Problems{{Pos: Pos{File: file}, What: "the file does not exist"}}
	}
	return Problems{{Pos: Pos{File: file}, What: "the file cannot be read: " + source.Cause(err).Error()}}
}

// Find loads all runs of the embedded scenario of that name.
func Find(name string) ([]*Scenario, error) { return find(name, Choice{}) }

func find(name string, c Choice) ([]*Scenario, error) {
	known := embeddedNames()
	if !slices.Contains(known, name) {
		cure := `"sim list" shows all scenarios`
		if best := words.Nearest(name, known); best != "" {
			cure = "did you mean " + words.Quoted(best) + "?"
		}
		return nil, Problems{{Pos: Pos{File: name}, What: "there is no scenario and no file of this name", Cure: cure}}
	}
	data, err := embedded.ReadFile(name + ".yaml")
	if err != nil {
		return nil, err
	}
	return parser.ParseRuns(name+".yaml", data, embedded, c)
}

func embeddedNames() []string {
	entries, err := embedded.ReadDir(".")
	if err != nil {
		panic(err) // the root of an embedded file system can be read
	}
	var known []string
	for _, e := range entries {
		if name, is := strings.CutSuffix(e.Name(), ".yaml"); is {
			known = append(known, name)
		}
	}
	return known
}

// Parse parses a scenario that describes one run. name is its file name, which messages use, and which gives the scenario its default name.
// fsys is the directory of the file, which has its manifests. Parse returns all errors together, as Problems.
func Parse(name string, data []byte, fsys fs.FS) (*Scenario, error) {
	return parser.Parse(name, data, fsys)
}

// From returns a scenario in which a real cluster goes on for some time, without steps. ParseStep makes steps for it.
func From(d *lang.Dump, lasts time.Duration) *Scenario {
	s := &Scenario{Name: dumpfile.Stem(d.Name), File: d.Name, For: lasts, Cluster: lang.Cluster{DNS: lang.DefaultDNS}, Secrets: d.Secrets}
	s.BeginFrom(d)
	return s
}

// ParseStep parses a step to be added to a scenario. What it refers to must exist there. The text has the form of Step.String, or of an item
// in a file's list of steps. A step that contains others becomes several. The error has type Problems.
func ParseStep(s *Scenario, text string) ([]Step, error) { return parser.Step(s, text) }

// ParseStepWith is ParseStep for a command that names files, which are in fsys.
func ParseStepWith(s *Scenario, text string, fsys fs.FS) ([]Step, error) {
	return parser.StepWith(s, text, fsys)
}

// Single returns the only run of a scenario, or an error if there are several: Single(Find("primary-crash")).
func Single(runs []*Scenario, err error) (*Scenario, error) { return parser.Single(runs, err) }

// Write writes a scenario as a file that can be loaded again, including all its objects. The lines of the comment, without "#", come first.
// The error is that of w.
func Write(w io.Writer, s *Scenario, comment ...string) error { return printer.Write(w, s, comment...) }
