package inputs

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/source"
	"statefulsim/sim/whatif/workloads"
)

// ReadDump reads a cluster from a file, a pipe or a folder. progress is told the number of objects so far.
func ReadDump(name string, stdin io.Reader, progress func(objects int)) (*lang.Dump, error) {
	r := dumpfile.Reader{Name: name, Progress: progress}
	if err := readInto(&r, name, stdin); err != nil {
		return nil, err
	}
	return r.Dump()
}

func readInto(r *dumpfile.Reader, name string, stdin io.Reader) error {
	if name == objects.Stdin {
		r.Name = "stdin"
		return r.File(r.Name, stdin)
	}
	file, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		cure := cmp.Or(source.MissingFileCure(name, nil), "sim snapshot writes one; --context reads a cluster directly")
		return scenarios.Problems{{Pos: scenarios.Pos{File: name}, What: "the file does not exist", Cure: cure}}
	} else if err != nil {
		return err
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.IsDir() {
		return r.Folder(name, os.DirFS(name))
	}
	return r.File(name, file)
}

// CopyLasts is long enough for the pods of a lost node to be evicted, and for their volumes to be detached by force.
const CopyLasts = 15 * time.Minute

// CopyOf returns the runs in which a cluster goes on for some time, with the protocols of its databases.
func CopyOf(d *lang.Dump, lasts time.Duration, c scenarios.Choice) ([]*scenarios.Scenario, error) {
	runs, err := parser.From(d, lasts, c)
	if err != nil {
		return nil, err
	}
	databases, err := workloads.Of(d).Databases(workloads.Options{})
	for _, s := range runs {
		workloads.Assign(s, databases, nil)
	}
	return runs, err
}
