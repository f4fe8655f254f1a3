package check

import (
	"slices"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/view/inventory"
)

// Editor makes changes to rendered manifests in the files that they are rendered from.
type Editor interface {
	// Follow returns the manifests as they are rendered with an edit that has the effect of a patch. The error says why there is none.
	Follow(files *scenarios.Given, patch string) (*scenarios.Given, origin.Edit, error)

	// Sources returns the files that were edited for a result of Follow, before and after.
	Sources(files *scenarios.Given) (before, after *scenarios.Given)
}

// FindEdits says for each piece of advice what to write where people edit. files are those of the card.
func (c *Card) FindEdits(e Editor, files *scenarios.Given) {
	for i := range c.Advice {
		a := &c.Advice[i]
		wanted := a.Accepted == "" && !a.later && (a.Severity != rules.Could || a.Proved) // each costs some renderings
		if !wanted || a.tip == nil || !a.place.Piped || a.YAML == "" || a.tip.Blank+a.maker() != "" || !a.tip.Writes() {
			continue
		}
		_, edit, err := e.Follow(files, a.tip.Patch())
		if all := c.everywhere(a); err != nil && all != a.tip.Patch() { // one key may set it in all places
			if _, shared, failed := e.Follow(files, all); failed == nil {
				edit, err = shared, nil
			}
		}
		if err != nil {
			edit.Lacks = err.Error()
		}
		a.Edit = &edit
	}
}

// everywhere is the patch for all places where the card advises the same.
func (c *Card) everywhere(a *Advice) string {
	var patches []string
	for i := range c.Advice {
		if like := &c.Advice[i]; like.tip != nil && like.Rule == a.Rule && like.tip.YAML == a.tip.YAML && like.Accepted == "" {
			patches = append(patches, like.tip.Patch())
		}
	}
	return strings.Join(patches, "\n---\n")
}

// Ask adds a question about how the manifests were made.
func (c *Card) Ask(q Question) {
	c.Questions = append(c.Questions, q)
	c.judge()
}

// Brief is a card in one line.
type Brief struct {
	Mark, Says string
	Harm       []int // compares cards with the same mark: the greater is the worse
	Bugs       defect.List
	Inventory  inventory.List
}

// Brief returns the verdict with the worst finding.
func (c *Card) Brief() Brief {
	b, findings := Brief{Mark: c.mark, Says: c.summary, Harm: make([]int, 4), Bugs: c.Bugs}, c.Findings()
	b.Inventory = c.Inventory
	decides := map[string][]FindingKind{"FAIL": {FailedDrill, MustChange}, "OPEN": {Undecided}}[c.mark]
	if at := slices.IndexFunc(findings, func(f Finding) bool { return slices.Contains(decides, f.Kind) || f.must }); at >= 0 {
		b.Says = findings[at].Says
	}
	if len(c.Bugs) > 0 && c.survived {
		b.Says = c.summary
	}
	if !c.started() {
		b.Harm[1]++
	}
	for _, r := range c.rows() {
		if r.worst.fails() {
			b.Harm[2]++
		}
		if r.worst.fails() && r.worst.Verdict == Lost {
			b.Harm[0] = 1
		}
	}
	b.Harm[3] = len(findings)
	return b
}
