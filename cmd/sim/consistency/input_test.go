package consistency

import (
	"cmp"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// kind says how sim reads an input.
type kind int

const (
	unusable kind = iota
	manifests
	chart
	repository
	scenario
	cluster
)

var (
	workloadKinds = []kind{manifests, chart}
	runnableKinds = []kind{manifests, chart, scenario, cluster}
)

// input is what a user gives to sim.
type input struct {
	name   string
	kind   kind
	files  tree
	path   string // the argument for sim: one of the files, or a directory of them
	drills []string
	dice   uint64 // decides what a clause chooses, such as a fault or another seed
}

// GoString keeps the files out of rapid's log.
func (in input) GoString() string { return in.name }

// tree has the contents of files by their paths.
type tree map[string]string

func (files tree) names() []string { return slices.Sorted(maps.Keys(files)) }

func (files tree) String() string {
	var text strings.Builder
	for _, name := range files.names() {
		text.WriteString("-- " + name + " --\n" + files[name] + "\n")
	}
	return text.String()
}

// objects returns the objects of all files that are plain manifests.
func (files tree) objects() (all objects) {
	for _, name := range files.names() {
		if slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(name)) {
			found, _ := parseObjects(files[name]) // templates do not parse
			all = append(all, found...)
		}
	}
	return all
}

// readTree reads a file or a directory below dir.
func readTree(dir, name string) (tree, error) {
	files, root := tree{}, os.DirFS(dir)
	return files, fs.WalkDir(root, name, func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && entry.Name() == ".git":
			return fs.SkipDir
		case entry.IsDir():
			return nil
		}
		data, err := fs.ReadFile(root, file)
		files[file] = string(data)
		return err
	})
}

// givenInputs returns the entries of -inputs that are of some kinds. With -n, the seed chooses among them.
func givenInputs(t *testing.T, kinds []kind) []input {
	all, err := readInputs(*inputsFlag, ".")
	require.NoError(t, err)
	require.NotEmpty(t, all, "%s has no inputs", *inputsFlag)
	all = slices.DeleteFunc(all, func(in input) bool { return !slices.Contains(kinds, in.kind) })
	if *countFlag > 0 && *countFlag < len(all) {
		slices.SortFunc(all, func(a, b input) int { return cmp.Compare(a.dice, b.dice) })
		return all[:*countFlag]
	}
	return all
}

var (
	scenarioKey   = regexp.MustCompile(`(?m)^(manifests|steps|from|clusters):`)
	fileName      = regexp.MustCompile(`\w[\w-]*[./][\w./-]*\w`)
	drillsComment = regexp.MustCompile(`(?m)^#.* --drills[ =]([a-z,-]+)`)
)

// readInputs makes an input of each entry of a directory. A directory with compressed dumps gives one for each dump.
func readInputs(root, dir string) (all []input, err error) {
	entries, err := fs.ReadDir(os.DirFS(root), dir)
	if err != nil {
		return nil, err
	}
	for _, entry := range entries {
		name := path.Join(dir, entry.Name())
		if dumps, _ := fs.Glob(os.DirFS(root), name+"/*.gz"); len(dumps) > 0 {
			inside, err := readInputs(root, name)
			if err != nil {
				return nil, err
			}
			all = append(all, inside...)
			continue
		}
		in, err := readInput(root, name)
		if err != nil {
			return nil, err
		}
		if in.kind != unusable {
			all = append(all, in)
		}
	}
	return all, nil
}

func readInput(root, name string) (input, error) {
	files, err := readTree(root, name)
	in := input{name: name, kind: kindOf(name, files), files: files, path: name, dice: hash(*seedFlag, name)}
	in.drills = slices.Compact([]string{choose(in.dice, drills), choose(in.dice+1, drills)})
	if asked := drillsComment.FindStringSubmatch(files.String()); asked != nil {
		in.drills = strings.Split(asked[1], ",")
	}
	if in.kind == scenario {
		for _, word := range fileName.FindAllString(files[name], -1) {
			if named, err := readTree(root, word); err == nil {
				maps.Copy(files, named)
			}
		}
	}
	return in, err
}

func kindOf(name string, files tree) kind {
	isNested := func(file string) bool { return file != name && path.Dir(file) != name }
	switch all := files.objects(); {
	case files[name+"/Chart.yaml"] != "":
		return chart
	case slices.ContainsFunc(files.names(), isNested) || files[name+"/kustomization.yaml"] != "":
		return repository
	case path.Ext(name) == ".gz" || all.first("Node") != nil && all.first("Pod") != nil:
		return cluster
	case path.Ext(name) == ".yaml" && scenarioKey.MatchString(files[name]):
		return scenario
	case len(all) > 0:
		return manifests
	}
	return unusable
}

// objects returns a new copy of the input's objects. A chart is rendered with its own name as the release's.
func (t *trial) objects() objects {
	if t.input.kind != chart {
		return t.input.files.objects()
	}
	release := parse(t.input.files[t.input.path+"/Chart.yaml"]).text("name")
	all, err := parseObjects(t.tool("helm", "template", release, "./"+t.input.path, "--skip-tests"))
	t.need(err == nil, "the chart does not render as YAML")
	return all
}
