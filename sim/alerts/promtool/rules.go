package promtool

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/prometheus/common/model"
	"go.yaml.in/yaml/v3"

	"statefulsim/scenarios"
	"statefulsim/sim/alerts/rules"
)

// Generated is how the copy of the rules begins.
const Generated = "# Written by sim run --promtool"

// chooseRules decides where promtool finds each group. The test names the user's own file if promtool can read that, so that it notices when the
// rules change. Of the other groups it gets a copy, with the rules that are needed.
func (t *Test) chooseRules(files []scenarios.AlertsFile, all, needed *rules.Set) {
	named := map[string]bool{}
	in := func(file string) func(*rules.Group) bool {
		return func(g *rules.Group) bool { return len(g.Rules) > 0 && g.Rules[0].Pos.File == file }
	}
	for _, f := range files {
		path := t.place.Path(f.Name, f.Data)
		if path != "" && !strings.ContainsAny(path, `*?[\`) && isPlain(f.Data) && slices.ContainsFunc(all.Groups, in(f.Name)) { // promtool takes paths as patterns
			t.files, named[f.Name] = append(t.files, path), true
		}
	}
	for _, g := range all.Groups {
		if len(g.Rules) > 0 && named[g.Rules[0].Pos.File] {
			t.groups = append(t.groups, g)
		}
	}
	for _, g := range needed.Groups {
		if len(g.Rules) == 0 || named[g.Rules[0].Pos.File] {
			continue
		}
		own := *g
		for n := 2; slices.ContainsFunc(t.groups, func(other *rules.Group) bool { return other.Name == own.Name }); n++ {
			own.Name = fmt.Sprintf("%s (%d)", g.Name, n)
		}
		t.copied, t.groups = append(t.copied, &own), append(t.groups, &own)
	}
}

// isPlain reports whether a text is one document with nothing but groups.
func isPlain(data []byte) bool {
	var top map[string]yaml.Node
	d := yaml.NewDecoder(bytes.NewReader(data))
	if d.Decode(&top) != nil {
		return false
	}
	_, has := top["groups"]
	return has && len(top) == 1 && errors.Is(d.Decode(new(yaml.Node)), io.EOF)
}

// RulesFile returns the name of the file that WriteRules has to write beside the test, or "" if the test needs none.
func (t *Test) RulesFile() string {
	if len(t.copied) == 0 {
		return ""
	}
	return strings.TrimSuffix(t.place.File, filepath.Ext(t.place.File)) + ".rules.yaml"
}

type (
	group struct {
		Name        string         `yaml:"name"`
		Interval    model.Duration `yaml:"interval,omitempty"`
		QueryOffset model.Duration `yaml:"query_offset,omitempty"`
		Limit       int            `yaml:"limit,omitempty"`
		Rules       []rule         `yaml:"rules"`
	}
	rule struct {
		Alert         string            `yaml:"alert,omitempty"`
		Record        string            `yaml:"record,omitempty"`
		Expr          string            `yaml:"expr"`
		For           model.Duration    `yaml:"for,omitempty"`
		KeepFiringFor model.Duration    `yaml:"keep_firing_for,omitempty"`
		Labels        map[string]string `yaml:"labels,omitempty"`
		Annotations   map[string]string `yaml:"annotations,omitempty"`
	}
)

// WriteRules writes the rules that are in no plain rules file as one.
func (t *Test) WriteRules(w io.Writer) error {
	var groups []group
	for _, g := range t.copied {
		plain := group{Name: g.Name, QueryOffset: model.Duration(g.QueryOffset), Limit: g.Limit}
		if g.Interval != rules.DefaultInterval {
			plain.Interval = model.Duration(g.Interval)
		}
		for _, r := range g.Rules {
			plain.Rules = append(plain.Rules, rule{r.Alert, r.Record, strings.TrimSpace(r.Expr), model.Duration(r.For), model.Duration(r.KeepFiringFor), r.Labels, r.Annotations})
		}
		groups = append(groups, plain)
	}
	if _, err := io.WriteString(w, Generated+": a copy of the rules that were judged.\n"); err != nil {
		return err
	}
	out := yaml.NewEncoder(w)
	out.SetIndent(2)
	return errors.Join(out.Encode(map[string][]group{"groups": groups}), out.Close())
}
