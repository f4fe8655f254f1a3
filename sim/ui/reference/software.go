package reference

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check"
	advising "statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
)

// programs returns an entry for each profile.
func programs(catalogue *profile.Catalogue) (all []Entry) {
	for _, p := range catalogue.All() {
		e := Entry{Kind: Software, Name: p.Name, Aliases: append([]string{p.ID}, p.Recognise.Images...), Images: p.Recognise.Images,
			See: []Ref{{Term, "simulated as"}, {Kind: Profile}}}
		for i := range p.Modes {
			e.Text = append(e.Text, e.mode(software.From(p), &p.Modes[i]))
		}
		for _, name := range slices.Sorted(maps.Keys(p.Settings)) {
			if s := p.Settings[name]; s.Default != nil || s.Keys != nil || s.Block != "" { // the others only combine these
				e.Text = append(e.Text, setting(name, s))
			}
		}
		for _, f := range p.Pitfalls {
			e.Text = append(e.Text, fmt.Sprintf("Pitfall `%s`: %s.%s", f.ID, profile.Outline(f.Says), cited(f.Source)))
		}
		e.Source = p.Traits.Source
		all = append(all, e)
	}
	return all
}

// ownAdvice returns an entry for each pitfall that a team's profiles add.
func ownAdvice(catalogue *profile.Catalogue) (all []Entry) {
	for _, p := range catalogue.All() {
		for _, f := range p.Pitfalls {
			if !slices.ContainsFunc(advising.All, func(r advising.Rule) bool { return r.ID == f.ID }) {
				text := paragraphs(p.Name + ": " + profile.Outline(f.Says))
				text = append(text, strings.TrimSpace(profile.Outline(f.Why)+" It is found if `"+f.When+"` holds."))
				all = append(all, Entry{Kind: Advice, Name: f.ID, Text: text, Severity: f.Severity, Source: f.Source, See: []Ref{{Software, p.Name}}})
			}
		}
	}
	return all
}

func cited(source string) string {
	if source == "" {
		return ""
	}
	return " Source: " + source
}

func setting(name string, s *profile.Setting) string {
	text := "Setting `" + name + "`"
	if keys := slices.DeleteFunc(append(slices.Clone(s.Keys), s.Block), func(key string) bool { return key == "" }); len(keys) > 0 {
		text += ", from `" + strings.Join(keys, "` or `") + "`"
	}
	if s.Default != nil {
		text += fmt.Sprintf(", by default `%v`", s.Default)
	}
	return text + "." + cited(s.Source)
}

// mode describes one, names its processes in the words of --runs, and refers to them.
func (e *Entry) mode(p *software.Program, m *profile.Mode) string {
	kind := software.KindOf(m)
	process := func(members int) string {
		runs := cmp.Or(kind.Preset, p.Model(kind, members), check.Fallback(kind, members))
		if ref := (Ref{Database, advising.KindOf(runs)}); !slices.Contains(e.See, ref) {
			e.See = append(e.See, ref)
		}
		return "`" + runs + "`"
	}
	text, several := "Mode `"+m.Name+"`", process(3)
	if m.When != "" {
		text += ", if `" + strings.Join(strings.Fields(m.When), " ") + "`"
	}
	switch text += ": a set " + kind.Clause(); {
	case m.Mistake != "": // one pod cannot make it
		text += " (" + profile.Outline(m.Mistake) + "): several pods run as " + several
	case process(1) == several:
		text += ": one pod or several run as " + several
	default:
		text += ": one pod runs as " + process(1) + ", several as " + several
	}
	return text + "." + cited(m.Source)
}

// profileFormat returns the entries of what a profile can contain. Its keys are in the directory data.
func profileFormat() []Entry {
	facts := Entry{Kind: Profile, Name: "facts", Text: []string{
		"The settings that sim asks each profile for. All are optional; port and dataDir are enough for a full report.",
	}}
	for _, f := range fact.All() {
		text := f.Doc() + " Type: " + f.Type() + "."
		facts.Parts = append(facts.Parts, Entry{Kind: Profile, Name: "facts." + f.Name(), Text: []string{text}})
	}
	shapes := Entry{Kind: Profile, Name: "shapes", Text: []string{"The values of a mode's shape. Without a model, only Kubernetes is judged."}}
	for _, s := range profile.Shapes {
		text := "A set " + software.Kind{Shape: s}.Clause() + "."
		shapes.Parts = append(shapes.Parts, Entry{Kind: Profile, Name: "shapes." + s.Name, Text: []string{text}})
	}
	functions := Entry{Kind: Profile, Name: "functions", Text: []string{"What conditions can use beside the settings of their profile."}}
	meanings := profile.Reference()
	for _, name := range slices.Sorted(maps.Keys(meanings)) {
		entry := Entry{Kind: Profile, Name: "functions." + strings.TrimSuffix(name, "()"), Text: paragraphs(name + ": " + meanings[name])}
		functions.Parts = append(functions.Parts, entry)
	}
	return append(read[outline]("profile-keys.yaml").entries(Profile, ""), facts, shapes, functions)
}
