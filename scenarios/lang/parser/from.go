package parser

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strings"
	"time"

	"statefulsim/controller/slim"
	"statefulsim/controller/words"
	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/source"
)

// From returns the chosen runs of a scenario in which a real cluster goes on for some time.
func From(d *lang.Dump, lasts time.Duration, c variants.Choice) ([]*lang.Scenario, error) {
	return ParseRuns(d.Name, fmt.Appendf(nil, "name: %s\nfor: %v\nfrom: it\n", source.Scalar(dumpfile.Stem(d.Name)), lasts), readAlready{Dump: d}, c)
}

// readAlready is a directory without files, which gives the key from its cluster.
type readAlready struct {
	alone
	*lang.Dump
}

// readDump reads the cluster that the key from names. It returns nil after a problem.
func (r *reader) readDump(n *source.Node) *lang.Dump {
	if slim.Build {
		panic(slim.Leave())
	}
	if given, is := r.FS.(readAlready); is {
		return given.Dump
	}
	if n.Kind == source.Sequence {
		return r.listedDump(n)
	}
	named := r.Text(n)
	if strings.HasPrefix(named, source.Packed) {
		d, err := dumpfile.Unpack(named)
		if err != nil {
			r.Report(source.Problem{Pos: n.Pos(), What: "the packed cluster is damaged", Cure: "copy the whole line again, or name a file instead"})
		}
		return d
	}
	name, valid := r.PathOf(n, named)
	if !valid || len(r.Problems) > 0 {
		return nil
	}
	d, err := dumpfile.ReadFS(r.FS, name, path.Join(path.Dir(r.ScenarioFile), name))
	if problems, are := errors.AsType[source.Problems](err); are {
		r.Report(problems[0])
	} else if errors.Is(err, fs.ErrNotExist) {
		r.Wrong(n, "there is no file "+words.Quoted(named)+" in the scenario's directory", "sim snapshot writes one")
	} else if err != nil {
		r.Wrong(n, words.Quoted(named)+" cannot be read: "+source.Cause(err).Error(), "name a file or a folder in the scenario's directory")
	} else {
		r.Warnings = append(r.Warnings, dumpfile.Warnings(d)...)
	}
	return d
}

// listedDump reads a cluster whose objects stand in the scenario.
func (r *reader) listedDump(n *source.Node) *lang.Dump {
	lines := []byte("[")
	for _, item := range n.Values { // each in its own line, by which a problem names it
		lines = append(source.AsKubectlReads(item).AppendJSON(lines), '\n')
	}
	d, err := dumpfile.Parse(r.ScenarioFile, append(lines, ']'))
	problems, _ := errors.AsType[source.Problems](err)
	if d != nil {
		problems = d.Skipped
	}
	for _, p := range problems {
		if at := p.Pos.Line - 1; at >= 0 && at < len(n.Values) {
			r.Wrong(n.Values[at], p.What, "")
		} else {
			r.Wrong(n, p.What, "list the objects as kubectl get -o yaml prints them")
		}
	}
	if len(problems) > 0 {
		return nil
	}
	return d
}

// beginFrom makes the real cluster the beginning, and reports the keys that describe another one.
func (r *reader) beginFrom(root *source.Node) {
	if r.from == nil {
		return
	}
	if n := root.Get("cluster"); n != nil {
		for _, k := range n.Keys {
			if k.Name != "dns" {
				r.WrongKey(k, "the nodes are those of the cluster in from", "remove "+k.Name+"; the step joinNode adds a node")
			}
		}
	}
	if n := root.Get("clusters"); n != nil {
		r.Wrong(n, "a scenario with from has one cluster", "remove clusters, or from")
	}
	if n := root.Get("begins"); n != nil {
		r.Wrong(n, "the run begins at the date of the cluster in from", "remove begins")
	}
	r.scenario.BeginFrom(r.from)
}
