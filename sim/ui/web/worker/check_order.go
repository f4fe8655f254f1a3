//go:build !slim

package worker

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
)

// checkOrder has the files and the flags of sim check.
type checkOrder struct {
	Files        []droppedFile `json:"files"`
	Seed         string        `json:"seed"`
	Zones        int           `json:"zones"`
	NodesPerZone int           `json:"nodesPerZone"`
	Strict       bool          `json:"strict"`
	Runs         []string      `json:"runs"`
	Drills       []string      `json:"drills"`
	Accept       []string      `json:"accept"`
}

// read returns the manifests, and the request with the alerting rules and the configuration of Alertmanager that were among them.
func (o *checkOrder) read() (*scenarios.Given, *check.Request, error) {
	seed, err := strconv.ParseUint(cmp.Or(o.Seed, "1"), 10, 64)
	if err != nil {
		return nil, nil, fmt.Errorf("the seed is a whole number from 0, not %s", words.Quoted(o.Seed))
	}
	r := &check.Request{Options: check.Options{Seed: seed, Zones: o.Zones, NodesPerZone: o.NodesPerZone, Strict: o.Strict, Runs: o.Runs, Accept: o.Accept}}
	if len(o.Drills) > 0 {
		r.Options.Drills = o.Drills
	}
	var files []objects.GivenFile
	for _, f := range o.Files {
		if f.has(routingKeys) && r.Watching.Given.Alertmanager == nil {
			r.Watching.Given.Alertmanager = &scenarios.AlertsFile{Name: f.Name, Data: f.Data, Private: true}
		} else {
			files = append(files, objects.GivenFile{Name: f.Name, Data: f.Data, Found: f.Found})
		}
	}
	if files == nil {
		return nil, nil, errors.New("which manifests? Give the files")
	}
	manifests, err := objects.Among(files)
	if err != nil {
		return nil, nil, err
	}
	r.Watching.Given = r.Watching.Given.With(check.TakeRules(manifests))
	return manifests, r, nil
}

// with returns the order for changed manifests.
func (o checkOrder) with(changed *scenarios.Given) checkOrder {
	o.Files = slices.Clone(o.Files)
	for i, f := range o.Files {
		at := slices.IndexFunc(changed.Files, func(c objects.GivenFile) bool { return c.Name == f.Name })
		if at >= 0 && !bytes.Equal(f.Data, changed.Files[at].Data) {
			o.Files[i].Data = changed.Files[at].Data
		}
	}
	return o
}

// command returns the words of the command that prints the same card.
func (o *checkOrder) command(r *check.Request) []string {
	all := append([]string{"sim", "check"}, o.paths(r)...)
	flag := func(name, value, usual string) {
		if value != usual {
			all = append(all, "--"+name, value)
		}
	}
	for _, runs := range o.Runs {
		flag("runs", runs, "")
	}
	for _, accept := range o.Accept {
		flag("accept", accept, "")
	}
	flag("drills", strings.Join(o.Drills, ","), "")
	flag("zones", strconv.Itoa(o.Zones), "0")
	flag("nodes-per-zone", strconv.Itoa(o.NodesPerZone), "0")
	flag("seed", cmp.Or(o.Seed, "1"), "1")
	if o.Strict {
		all = append(all, "--strict")
	}
	return all
}

// paths returns the files and folders as the command takes them.
func (o *checkOrder) paths(r *check.Request) (all []string) {
	deep := false
	for _, f := range o.Files {
		folder, below, _ := strings.Cut(f.Name, "/")
		switch routing := r.Watching.Given.Alertmanager; {
		case routing != nil && routing.Name == f.Name:
			all = append(all, "--alertmanager", f.Name)
		case !f.Found:
			all = append(all, f.Name)
		case !slices.Contains(all, folder+"/"):
			all = append(all, folder+"/")
		}
		deep = deep || f.Found && strings.Contains(below, "/")
	}
	if deep {
		all = append(all, "-R")
	}
	return all
}
