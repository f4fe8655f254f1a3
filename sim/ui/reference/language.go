package reference

import (
	"fmt"
	"slices"
	"strings"

	"github.com/google/cel-go/cel"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
	"statefulsim/sim/invariants"
)

func faults() (all []Entry) {
	for _, k := range lang.Actions() {
		e := Entry{Kind: Fault, Name: k.Key, Text: []string{k.Models}, Lasts: &k.Lasts, NotModelled: k.Not, ChaosMesh: k.ChaosMesh}
		length := ""
		if k.Lasts {
			length = "for: 30s, "
		}
		e.Example = fmt.Sprintf("{at: 100s, %s%s: %s}", length, k.Key, k.Example)
		for _, f := range k.Fields {
			field := part(Fault, k.Key, f.Key, f.Doc)
			field.Type, field.Values, field.Required, field.Default = f.Type, f.OneOf, f.Required, f.Default
			e.Parts = append(e.Parts, field)
		}
		all = append(all, e)
	}
	return all
}

func commands() (all []Entry) {
	for _, u := range cmdline.Usages() {
		name := strings.Fields(u.Line)
		if arguments := slices.IndexFunc(name, func(word string) bool { return word[0] < 'a' || word[0] > 'z' }); arguments >= 0 {
			name = name[:arguments]
		}
		e := Entry{Kind: Kubectl, Name: strings.Join(name, " "), Text: paragraphs(u.Doc), Usage: "kubectl " + u.Line, Flags: u.Flags}
		for n := 1; n < len(name); n++ {
			e.Aliases = append(e.Aliases, strings.Join(name[:n], " "))
		}
		all = append(all, e)
	}
	return all
}

// facts returns what conditions read. The meanings come from the notes.
func facts() (all []Entry) {
	for _, k := range condition.FactKinds() {
		list := k.Name + "s"
		e := Entry{Kind: Condition, Name: list, Aliases: []string{k.Name}}
		for _, f := range k.Fields {
			field := part(Condition, k.Name, f.Name)
			field.Type, field.Aliases = cel.FormatCELType(f.Typ), append(field.Aliases, list+"."+f.Name)
			e.Parts = append(e.Parts, field)
		}
		all = append(all, e)
	}
	return all
}

// invariantsOfRuns returns those that are judged after each step. entries.yaml has the ones that are judged at the end.
func invariantsOfRuns() (all []Entry) {
	for _, i := range invariants.Invariants() {
		all = append(all, Entry{Kind: Invariant, Name: i.Name, Text: []string{i.Why}})
	}
	return all
}

func latencies() (all []Entry) {
	for _, h := range lang.Hops() {
		all = append(all, Entry{Kind: Latency, Name: h.Name, Aliases: []string{"latencies." + h.Name}, Text: []string{h.Doc},
			Default: h.Default.String(), Source: h.Source})
	}
	return all
}

func gates() (all []Entry) {
	for _, g := range lang.Gates {
		e := Entry{Kind: Gate, Name: g.Name, Text: []string{g.Doc}, Versions: map[string]string{},
			Source: "pkg/features/kube_features.go of Kubernetes"}
		for i, version := range lang.Versions {
			e.Versions[version] = fmt.Sprint(g.States[i])
		}
		all = append(all, e)
	}
	return all
}

func limits() []Entry {
	limit := func(name, what string, most any) Entry {
		return Entry{Kind: Limit, Name: name, Text: paragraphs(fmt.Sprintf("%s: at most %v", what, most))}
	}
	return []Entry{
		limit("file-size", "bytes of one file", source.MaxBytes),
		limit("session-size", "bytes of a file whose steps are one to a line, as in a saved session", source.MaxSessionBytes),
		limit("step-size", "bytes of one step of a saved session", source.MaxStepBytes),
		limit("manifest-size", "bytes of one file of manifests or alerting rules", source.MaxManifestBytes),
		limit("results-size", "bytes of one file of results", source.MaxResultBytes),
		limit("file-lines", "lines of one YAML or JSON file", source.MaxLines),
		limit("file-documents", "documents in one file", source.MaxDocuments),
		limit("file-values", "values in one file of manifests", source.MaxFileValues),
		limit("tokens", "YAML tokens in one document", source.MaxTokens),
		limit("depth", "nesting depth of mappings and lists", source.MaxDepth),
		limit("aliases", "aliases in one document", source.MaxAliases),
		limit("values", "values in one document, with aliases expanded", source.MaxNodes),
		limit("mistakes", "mistakes after which a file is not read further", source.MaxProblems),
		limit("cluster-size", "nodes of the cluster", lang.MaxClusterNodes),
		limit("set-size", "replicas of one set", cmdline.MostReplicas),
		limit("duration", "any duration", source.MaxDuration),
		limit("served-duration", "any duration, with served", source.MaxSession),
		limit("longest-latency", "a latency", lang.MaxLatency),
	}
}
