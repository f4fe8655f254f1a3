package objects

import (
	"bytes"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// Stdin is the name of standard input, as with kubectl.
const Stdin = "-"

// Given has the manifests that a user passes on the command line, from any directory. A scenario sees it as its own directory, with each file
// under the name that the user gave. Each file is read only once, however many runs use it. A Given must not be used by several goroutines at
// once.
type Given struct {
	Files   []GivenFile
	read    map[string]*reading
	secrets *redact.Table              // see Secrets
	left    func(identity string) bool // whether no scenario gets an object; nil if they get all
	index   *index                     // made by the first call of Without
}

// GivenFile is a file of a Given.
type GivenFile struct {
	Name  string
	Data  []byte
	Found bool // found in a given directory: content that is not an object is skipped
	Piped bool // it cannot be read again

	Namespace string // of the objects that name none, as with kubectl -n; "" is default
	Rendered  bool   // sim has had helm or kustomize make it
}

// reading is the content of a file.
type reading struct {
	objects            []*source.Node
	warnings, problems []source.Problem
	kustomization      *source.Node
	empty              *source.Problem
}

// Read reads files, pipes, directories as "kubectl apply -f" does (with recursive, their subdirectories too), and stdin for "-". scenarios
// are embedded scenarios to suggest for a missing file.
func Read(names []string, recursive bool, stdin io.Reader, scenarios []string) (*Given, error) {
	return ReadWith(source.ReadFile, names, recursive, stdin, scenarios)
}

// FileReader returns the bytes of a file. It need not read further than a limit.
type FileReader func(name string, limit int64) ([]byte, error)

// ReadWith is Read with another reader for the files that are found in directories.
func ReadWith(found FileReader, names []string, recursive bool, stdin io.Reader, scenarios []string) (*Given, error) {
	files, err := manifestFiles(names, recursive, scenarios)
	if err != nil {
		return nil, err
	}
	g, size := &Given{}, 0
	for _, name := range files {
		file := GivenFile{Name: filepath.ToSlash(name), Found: !slices.Contains(names, name), Piped: isPipe(name)}
		if name == Stdin {
			file.Data, err = source.Read(stdin, source.MaxManifestBytes)
		} else if file.Found {
			file.Data, err = found(name, source.MaxManifestBytes)
		} else {
			file.Data, err = source.ReadFile(name, source.MaxManifestBytes)
		}
		if err != nil {
			return nil, source.Problems{{Pos: source.Pos{File: name}, What: "the file cannot be read: " + source.Cause(err).Error()}}
		}
		g.Files, size = append(g.Files, file), size+len(file.Data)
	}
	if size > source.LargeText {
		source.OnLargeInput()
	}
	return g, nil
}

func isPipe(name string) bool {
	info, err := os.Stat(name)
	return name == Stdin || err == nil && !info.Mode().IsRegular()
}

// Names returns the names of the files, for the manifests of a scenario.
func (g *Given) Names() []string {
	names := make([]string, len(g.Files))
	for i := range g.Files {
		names[i] = g.Files[i].Name
	}
	return names
}

// objects returns the objects of a file, and reports its problems to r.
func (g *Given) objects(r *Reader, file *GivenFile) []*source.Node {
	if g.read == nil {
		g.read = map[string]*reading{}
	}
	is := g.read[file.Name]
	if is == nil {
		own := &Reader{Run: &variants.Run{}, skipping: file.Found}
		is = &reading{objects: own.fileObjects(file.Name, file.Data)}
		for i, n := range is.objects {
			is.objects[i] = InNamespace(n, file.Namespace)
		}
		is.warnings, is.problems, is.kustomization, is.empty = own.Warnings, own.Problems, own.kustomization, own.empty
		g.read[file.Name] = is
	}
	for _, w := range is.warnings {
		if w.What == encryptedWhole {
			r.warnOnce(w)
		} else {
			r.Warnings = append(r.Warnings, w)
		}
	}
	r.Problems = append(r.Problems, is.problems...)
	r.kustomize(is.kustomization)
	if r.empty == nil {
		r.empty = is.empty
	}
	return is.objects
}

// InNamespace returns an object as it is applied to a namespace: one that names its own keeps it.
func InNamespace(n *source.Node, namespace string) *source.Node {
	meta := n.Get("metadata")
	if namespace == "" || meta == nil || meta.Kind != source.Mapping || meta.TextAt("namespace") != "" || !namespaced(n) {
		return n
	}
	value := &source.Node{Place: meta.Place, Kind: source.String, Text: namespace, Size: 1}
	return n.Replace("metadata", source.Put(meta, source.Key{Name: "namespace", Place: meta.Place}, value))
}

// Objects returns the objects of all files as they are written, with their secrets.
func (g *Given) Objects() (all []*source.Node) {
	for i := range g.Files {
		all = append(all, g.objects(&Reader{}, &g.Files[i])...)
	}
	return all
}

// Needed removes files found in directories that have no simulated objects, so that a scenario does not have to list them.
func (g *Given) Needed() {
	var needed []GivenFile
	for _, f := range g.Files {
		r := &Reader{}
		simulates := slices.ContainsFunc(g.objects(r, &f), func(n *source.Node) bool {
			return typeOf(n) != nil || operated.Knows(n) || g.forKro(n) || toolOf(n) != "" || lang.ForPrometheus(n.TextAt("apiVersion"), n.TextAt("kind"))
		})
		if !f.Found || simulates || len(r.Problems) > 0 {
			needed = append(needed, f)
		}
	}
	if len(needed) > 0 {
		g.Files = needed
	}
}

// Entries returns the files as entries of a scenario's manifests: their names, or the content of a pipe as text.
func (g *Given) Entries() []string {
	all := make([]string, len(g.Files))
	for i, f := range g.Files {
		all[i] = source.Scalar(f.Name)
		if !f.Piped {
			continue
		}
		if t, content, problem := source.ReadText(f.Name, g.withoutSecrets(&f), source.MaxManifestBytes); problem == nil {
			all[i] = "|\n"
			if source.Indentation(t.Lines, 0) > 0 {
				all[i] = "|2\n"
			}
			all[i] += "    " + strings.ReplaceAll(strings.TrimRight(string(content), "\n"), "\n", "\n    ")
		}
	}
	for i, f := range g.Files {
		if f.Namespace != "" {
			all[i] = "namespace: " + source.Scalar(f.Namespace) + "\n    apply: " + strings.ReplaceAll(all[i], "\n", "\n  ")
		}
	}
	return all
}

// file returns the file of that name, or nil.
func (g *Given) file(name string) *GivenFile {
	at := slices.IndexFunc(g.Files, func(f GivenFile) bool { return f.Name == name })
	if at < 0 {
		return nil
	}
	return &g.Files[at]
}

// Open implements fs.FS.
func (g *Given) Open(name string) (fs.File, error) {
	if f := g.file(name); f != nil {
		return &givenReader{bytes.NewReader(f.Data), f}, nil
	}
	return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
}

type givenReader struct {
	*bytes.Reader
	file *GivenFile
}

func (g *givenReader) Stat() (fs.FileInfo, error) { return g, nil }
func (g *givenReader) Close() error               { return nil }
func (g *givenReader) Name() string               { return filepath.Base(g.file.Name) }
func (g *givenReader) Size() int64                { return int64(len(g.file.Data)) }
func (g *givenReader) Mode() fs.FileMode          { return 0o444 }
func (g *givenReader) ModTime() time.Time         { return time.Time{} }
func (g *givenReader) IsDir() bool                { return false }
func (g *givenReader) Sys() any                   { return nil }
