package reference

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
)

// keys returns the keys of a scenario file. Those within a mapping are its parts.
func keys() []Entry {
	all := keyReader{}.mapping(Key, "", lang.ScenarioForm.Fields)
	manifests := &all[slices.IndexFunc(all, func(e Entry) bool { return e.Name == "manifests" })]
	manifests.Text = append(manifests.Text, "These kinds are simulated: "+strings.Join(simulatedKinds(), ", ")+".")
	return all
}

func simulatedKinds() (all []string) {
	for _, k := range kinds.Nameable() {
		if k.InManifests() {
			all = append(all, fmt.Sprintf("%s (%s)", k, k.GroupVersion()))
		}
	}
	slices.Sort(all)
	return all
}

// refOf returns the name of the definition that a schema refers to, or "".
func refOf(s *lang.JSONSchema) string {
	return strings.TrimSuffix(strings.TrimPrefix(s.Ref, "#/$defs/"), "Part") // a part has the same keys, all optional
}

// definition returns the keys of a mapping, and the kind that explains those that it leaves out.
func definition(name string) (fields []lang.Entry, rest Kind) {
	switch name {
	case "step":
		return slices.DeleteFunc(slices.Clone(lang.StepForm.Fields), isFault), Fault
	case "process":
		return slices.DeleteFunc(slices.Clone(lang.ProcessForm.Fields), isOption), Database
	case "latencies":
		return nil, Latency
	case "variant": // it repeats the keys of the file
		return nil, Key
	default:
		form := map[string]*lang.Form{
			"kubernetes": &lang.KubernetesForm, "cluster": &lang.ClusterForm, "dnsCache": &lang.DNSForm, "machine": &lang.MachineForm,
			"node": &lang.NodeForm, "client": &lang.ClientForm, "site": &lang.SiteForm, "link": &lang.LinkForm, "request": &lang.RequestForm,
			"expectation": &lang.ExpectationForm, "drill": &lang.DrillForm, "runbook": &lang.RunbookForm, "lesson": &lang.LessonForm,
			"answer": &lang.AnswerForm, "lessonNumber": &lang.NumberForm, "pause": &lang.PauseForm,
			"task": &lang.TaskForm, "attempt": &lang.AttemptForm,
		}[name]
		if form == nil {
			panic("the reference does not know the form " + name)
		}
		return form.Fields, ""
	}
}

func isFault(key lang.Entry) bool {
	return slices.ContainsFunc(lang.Actions(), func(k lang.ActionKind) bool { return k.Key == key.Name })
}

// isOption reports whether a key of a process belongs to some kinds only.
func isOption(key lang.Entry) bool {
	return slices.ContainsFunc(lang.ProcessKinds, func(k lang.ProcessKind) bool { return slices.Contains(k.OptionNames(), key.Name) }) &&
		!slices.ContainsFunc(lang.AnyProcessOptions, func(o lang.Option[lang.Process]) bool { return o.Name == key.Name })
}

// keyReader has, for each definition, the key under which it is explained. Other keys with that definition refer to this one.
type keyReader map[string]string

// mapping returns the entries of keys. They claim their definitions before any of their parts can, so that each is explained at its
// shortest path.
func (r keyReader) mapping(kind Kind, within string, fields []lang.Entry) []Entry {
	all := make([]Entry, len(fields))
	for i, f := range fields {
		all[i] = part(kind, within, f.Name, f.Doc(), f.Schema.Description)
		for _, s := range shapes(f.Schema) {
			if s.Ref != "" && r[refOf(s)] == "" {
				r[refOf(s)] = all[i].Name
			}
		}
	}
	for i, f := range fields {
		all[i] = r.key(all[i], f.Schema)
	}
	return all
}

// key completes the entry of a key with what its schema says.
func (r keyReader) key(e Entry, schema *lang.JSONSchema) Entry {
	e.Type = typeOf(schema)
	for _, s := range shapes(schema) {
		e.Values = append(e.Values, s.Enum...)
		fields := []lang.Entry(s.Properties)
		switch home := r[refOf(s)]; {
		case refOf(s) == translation: // the type says it
		case home != "" && home != e.Name:
			if !slices.Contains(e.See, Ref{e.Kind, home}) {
				e.See = append(e.See, Ref{e.Kind, home})
			}
		case s.Ref != "":
			var rest Kind
			if fields, rest = definition(refOf(s)); rest != "" {
				e.See = append(e.See, Ref{Kind: rest})
			}
		}
		e.Parts = append(e.Parts, r.mapping(e.Kind, e.Name, fields)...)
	}
	return e
}

// shapes returns a schema with its alternatives, and with those of its items and values.
func shapes(s *lang.JSONSchema) []*lang.JSONSchema {
	if s == nil {
		return nil
	}
	values, _ := s.Others.(*lang.JSONSchema)
	all := []*lang.JSONSchema{s}
	for _, inner := range append([]*lang.JSONSchema{s.Items, values}, s.AnyOf...) {
		all = append(all, shapes(inner)...)
	}
	return all
}

// translation is the definition of a text in several languages.
const translation = "translation"

// variablePattern is the alternative by which any value may be a variable.
const variablePattern = `\$\{`

// typeOf returns what a value may be, in the words of the manual.
func typeOf(s *lang.JSONSchema) string {
	var alternatives []string
	for _, alternative := range s.AnyOf {
		if is := typeOf(alternative); is != "" && !slices.Contains(alternatives, is) {
			alternatives = append(alternatives, is)
		}
	}
	switch {
	case len(alternatives) > 0:
		return strings.Join(alternatives, " or ")
	case s.Pattern == variablePattern, s.Type == "null":
		return ""
	case s.Pattern == durationPattern():
		return "duration"
	case refOf(s) == translation:
		return "one text for each language (" + strings.Join(lang.TranslationForm.Names(), ", ") + ")"
	case s.Ref != "", s.Type == "object":
		return "mapping"
	case s.Type == "array":
		return "list"
	case s.Type == "string":
		return "text"
	case s.Type == "integer" && s.Maximum != "":
		return fmt.Sprintf("number from %s to %s", s.Minimum, s.Maximum)
	}
	return s.Type
}

// durationPattern returns the pattern that all durations have in the schema.
func durationPattern() string {
	fields := lang.ScenarioForm.Fields
	return fields[slices.IndexFunc(fields, func(f lang.Entry) bool { return f.Name == "for" })].Schema.Pattern
}
