package reference

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/policy"
	"statefulsim/scenarios/operated"
	"statefulsim/scenarios/source"
)

// databases returns an entry for each kind. Its parts are its presets, its options and its behaviour.
func databases() (all []Entry) {
	behaviour := outlineOf(Behaviour)
	for i := range lang.ProcessKinds {
		k := &lang.ProcessKinds[i]
		usual := lang.DefaultProcess(k.Name)
		e := database(&usual, k.Software, behaviour.take(k.Name))
		e.Family, e.See = k.Family, []Ref{{Key, "runs"}}
		if lang.DefaultProcess(k.Family).Kind == k.Name {
			e.Aliases = []string{k.Family}
		}
		var options, presets []Entry
		for _, o := range k.Options {
			options = append(options, keyReader{}.key(part(Option, k.Name, o.Name, o.Doc()), o.Schema))
		}
		shared := append(options, e.Parts...)
		for _, p := range k.Presets {
			process := lang.DefaultProcess(p.Name)
			preset := database(&process, p.Software, behaviour.take(p.Name))
			var differ source.Pairs
			lang.WriteOptions(&differ, k.Options, &process, &usual)
			preset.Type, preset.Sets = "preset of "+k.Name, differ
			presets = append(presets, preset)
			for i := range shared { // zookeeper.tickTime finds zab.tickTime
				shared[i].Aliases = append(shared[i].Aliases, p.Name+strings.TrimPrefix(shared[i].Name, k.Name))
			}
		}
		e.Parts = append(presets, shared...)
		all = append(all, e)
	}
	if len(behaviour.parts) > 0 {
		panic("behaviour.yaml: there is no database " + behaviour.parts[0].names[0])
	}
	return all
}

// database returns what the entries of kinds and of presets have in common.
func database(p *lang.Process, software string, behaviour outline) Entry {
	e := Entry{Kind: Database, Name: p.Name(), HasPrimary: &p.Is().Leads, Levels: p.Levels(), Example: "runs: {db: " + p.Name() + "}"}
	switch {
	case p.Kind == lang.Raft && p.Preset == "":
		e.Text = []string{"The real library " + software + ", on a simulated network, disk and clock."}
	case p.Kind == lang.Raft:
		e.Text = []string{"The real library hashicorp/raft with the settings of " + software + "."}
	case software != "":
		e.Text = []string{"A model of " + software + "."}
	}
	for _, c := range policy.Of(p).All(policy.End{}, policy.End{}) {
		if port := fmt.Sprint(c.Port.Number); c.Port.Number != 0 && !slices.Contains(e.Ports, port) {
			e.Ports = append(e.Ports, port)
		}
	}
	e.Text, e.Parts = append(e.Text, behaviour.text...), behaviour.entries(Behaviour, e.Name+".")
	if at := slices.IndexFunc(e.Parts, func(part Entry) bool { return part.Name == e.Name+".settings" }); at >= 0 && p.Preset != "" {
		settings := &e.Parts[at]
		settings.Values = lang.SettingKeys(p)
		settings.Aliases = append(settings.Aliases, settings.Values...)
	}
	return e
}

// inherit gives a preset the options and the behaviour of its kind, since people know a database by the name of its preset.
func (b *Book) inherit(preset *Entry) {
	if preset.Kind != Database || preset.In == "" {
		return
	}
	var options, behaviour []Entry
	for _, e := range b.named([]Chapter{chapterOf(Database)}, preset.In)[0].Parts {
		switch e.Kind {
		case Option:
			options = append(options, e)
		case Behaviour:
			behaviour = append(behaviour, e)
		}
	}
	preset.Parts = slices.Concat(options, preset.Parts, behaviour)
}

// operators returns those whose resources are read, and then the others of operator.yaml.
func operators() (all []Entry) {
	described := outlineOf(Operator)
	for _, o := range operated.Operators {
		var options source.Pairs
		preset := lang.DefaultOperator(o.Preset())
		lang.WriteOptions(&options, lang.OperatorOptions, &preset, &lang.Operator{})
		all = append(all, Entry{Kind: Operator, Name: o.Preset(), Aliases: []string{o.Kind, o.Group}, Text: described.take(o.Preset()).text,
			Reads: append([]string{o.Kind + "." + o.Group}, o.Companions...), Sets: options, Pauses: o.Pauses(), See: []Ref{{Key, "runs.operator"}}})
	}
	return append(all, described.entries(Operator, "")...)
}
