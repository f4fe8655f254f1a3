package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// invalid returns what the API server says against an object.
func invalid(m scenarios.Manifest) scenarios.Problems {
	s := &scenarios.Scenario{Objects: []scenarios.Manifest{m}}
	problems := sim.Validate(s)
	for i := len(lang.Versions) - 1; i > 0 && len(problems) > 0; i-- {
		s.Kubernetes.Version = lang.Versions[i-1]
		if len(sim.Validate(s)) == 0 { // stricter validation spares the values that are stored already
			last := &problems[len(problems)-1]
			last.Brief = fmt.Sprintf("%s (only in Kubernetes %s and later, and only as a new value)",
				cmp.Or(last.Brief, last.What), lang.Versions[i])
			break
		}
	}
	return problems
}

// refusedServices are the Services that the manifests have and that are not created, as namespace/name.
func (b *baseScenario) refusedServices() (names []string) {
	for _, r := range b.refused {
		if r.Kind == "Service" {
			names = append(names, r.Namespace+"/"+r.Name)
		}
	}
	return names
}

// refusedStorage names an object that is left out, and that may say which volumes a set has; "" if there is none.
func (b *baseScenario) refusedStorage(s *rules.Set) string {
	claims := volumesOf(s)
	for _, r := range b.refused {
		mayBe := len(claims) > 0 && (r.Kind == "PersistentVolume" || r.Kind == "StorageClass") || r.Kind == "PersistentVolumeClaim" && r.Namespace == s.Namespace && slices.Contains(claims, r.Name)
		if mayBe && r.Node == "" && !placeholder.MatchString(r.Name) {
			return r.Kind + " " + r.Name
		}
	}
	return ""
}

// assumeNodes says which nodes stand for the placeholders in refused volumes.
func (b *baseScenario) assumeNodes() {
	for _, r := range b.refused {
		if r.Node != "" {
			b.assume("the placeholder in the nodeAffinity of the PersistentVolume %s is filled in: in the drills it is %s", r.Name, r.Node)
		}
	}
}

// refusals are the advice about what kubectl apply does not create. All else on a card is about the rest.
func (b *baseScenario) refusals() (all []Advice) {
	for i := range b.refused {
		r := &b.refused[i]
		at := r.Problems[0].Pos
		a := Advice{Rule: rules.Refused, Severity: rules.Must, Object: at.File, Where: at.String(), place: origin.Place{Pos: at}, What: "kubectl apply stops reading the file here: " + saying(r)}
		a.Why = "Later objects are not created."
		if r.Kind != "" {
			a.Object = strings.TrimSpace(r.Kind + " " + trace.Name(r.Namespace, r.Name))
			a.What, a.Why = "kubectl apply rejects it: "+saying(r), "The other objects are still created."
		}
		if r.Operated {
			a.What, a.Why = "it cannot run as written: "+saying(r), "This card covers only the other objects."
		}
		if r.Kind == "StatefulSet" {
			a.Why += " This card covers only those."
		}
		if r.Node != "" {
			a.Why = "Fill in the placeholder before you apply it. This card assumes that you have."
		}
		a.Why += cures(r)
		if r.Kind != "StatefulSet" && placeholder.MatchString(r.Name) {
			a.Severity, a.What, a.Why = rules.Could, "its name is a placeholder: sim treats it as a template and skips it", "kubectl apply rejects it as written."
		}
		all = append(all, a)
	}
	return all
}

// placeholder finds what stands in a name that somebody has yet to fill in.
var placeholder = lazy.Regexp(`[<‹]|\$\{|\{\{|PLACEHOLDER`)

// saying is what the API server says against an object, in one clause.
func saying(r *scenarios.Refusal) string {
	const most = 3
	var all []string
	for _, p := range r.Problems {
		says, _, _ := strings.Cut(cmp.Or(p.Brief, p.What), " (e.g. ")
		if !slices.Contains(all, says) {
			all = append(all, says)
		}
	}
	if more := len(all) - most; more > 0 {
		all = append(all[:most], fmt.Sprintf("and %d more %s", more, words.Plural(more, "problem", "problems")))
	}
	return strings.Join(all, "; ")
}

// cures says what to write instead, as far as that is known.
func cures(r *scenarios.Refusal) string {
	const longest = 160 // a longer one lists all fields that there are
	var all []string
	for _, p := range r.Problems {
		if p.Cure != "" && len(p.Cure) <= longest && !p.Example && !slices.Contains(all, p.Cure) { // the file may be that of another program
			all = append(all, p.Cure)
		}
	}
	if all == nil {
		return ""
	}
	return " Fix: " + strings.Join(all, "; ")
}

// idle says why nothing runs that a drill could hit; "" if something does.
func (b *baseScenario) idle() string {
	names := make([]string, len(b.Sets))
	for i := range b.Sets {
		s := &b.Sets[i]
		if s.Replicas > 0 {
			return ""
		}
		names[i] = trace.Name(s.Namespace, s.Name)
	}
	return fmt.Sprintf("%s %s scaled to 0 replicas. To see what %s, set replicas to the number you run when %s in use", words.And(names), words.Plural(len(names), "is", "are"),
		words.Plural(len(names), "it survives", "they survive"), words.Plural(len(names), "it is", "they are"))
}
