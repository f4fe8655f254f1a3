package command

import (
	"slices"
	"strings"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/describe"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// IsEdit reports whether a line is kubectl edit, which only a program with an editor can carry out.
func IsEdit(line string) bool {
	all, _ := verbFirst(pieces(line))
	return len(all) > 0 && all[0] == "edit"
}

// ParseEdit returns the object of a line for which IsEdit holds. Without a name it is the selected thing.
func ParseEdit(line string, selected inspect.Thing, scene *story.Scene, s *lang.Scenario) (describe.Ref, error) {
	all, _ := verbFirst(pieces(line))
	t := newParser(scene, s)
	if len(all) > 1 {
		return t.object(all[1:])
	}
	about, err := t.subject(all, selected)
	return describe.RefOf(about), err
}

// editsFor returns the ways to continue a line that begins with edit.
func editsFor(said string, scene *story.Scene, s *lang.Scenario) []string {
	if !strings.HasPrefix(said+" ", "edit ") {
		return nil
	}
	all := prefixed("edit ", newParser(scene, s).things())
	return slices.DeleteFunc(all, func(line string) bool { return line == said || !strings.HasPrefix(line, said) })
}
