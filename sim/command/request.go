package command

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/describe"
	"statefulsim/sim/explain"
	"statefulsim/sim/story"
	"statefulsim/sim/trace"
)

// Request is a line that does not act on the world: a question about the present instant, or a request to extend the run.
type Request struct {
	Word   string        // the first word, one of Requests
	About  explain.Thing // the zero value for "why all"
	Longer time.Duration // for "for 5m"
}

// Requests are the first words of requests.
var Requests = []struct{ Word, Doc string }{
	{"why", "what is stuck and which fixes help; also why all"},
	{"describe", "the output of kubectl describe"},
	{"logs", "the simulator's record of a pod's containers"},
	{"events", "the Kubernetes events of an object"},
	{"for", "extend the run: for 5m"},
}

// ParseRequest parses a request. is is false for any other line. A question without a name is about the selected thing.
func ParseRequest(line string, selected explain.Thing, scene *story.Scene, s *lang.Scenario) (r Request, is bool, err error) {
	all := pieces(line)
	if len(all) > 2 && all[1] == "--context" && s.Copies(cmdline.Context(line)) { // as sim prints it
		all = slices.Delete(all, 1, 3)
	}
	if !isRequest(all) {
		return r, false, nil
	} else if all[0] == "kubectl" {
		all = all[1:]
	}
	r.Word = all[0]
	rest := withoutFlags(all[1:])
	if r.Word == "for" {
		r.Longer, err = time.ParseDuration(strings.Join(rest, ""))
		if err != nil || r.Longer <= 0 {
			err = mistake("for needs a duration", "write it like for 5m")
		}
		return r, true, err
	}
	if r.Word == "why" && len(rest) == 1 && rest[0] == "all" {
		return r, true, nil
	}
	t := newParser(scene, s)
	if r.About, err = t.thing(rest, namespaceFlag(all), selected); err != nil {
		if _, wrong := cmdline.ParseIn(line, s.Kinds()); wrong == nil && !errors.As(err, new(*Ambiguous)) { // describe, for a custom resource: that is a command
			return Request{}, false, nil
		}
		return r, true, err
	}
	switch {
	case r.About.Kind == "" && r.Word == "why":
	case r.Word == "logs" && r.About.Kind != "pod":
		err = mistake("only pods have logs", words.OneOf(prefixed("logs ", t.pods())))
	case r.About.Kind == "" || !slices.ContainsFunc(t.objects, func(o object) bool { return thingKinds[o.kind] == r.About.Kind }):
		err = mistake(r.Word+" needs a name", words.OneOf(prefixed(r.Word+" ", t.things())))
	}
	return r, true, err
}

// isRequest reports whether words begin as a request does, with or without the word kubectl.
func isRequest(all []string) bool {
	if len(all) > 0 && all[0] == "kubectl" {
		all = all[1:]
	}
	return len(all) > 0 && slices.ContainsFunc(Requests, func(r struct{ Word, Doc string }) bool { return r.Word == all[0] })
}

// withoutFlags removes kubectl's flags. Only the namespace matters here: a container has one record.
func withoutFlags(all []string) (rest []string) {
	for i := 0; i < len(all); i++ {
		switch {
		case slices.Contains([]string{"-n", "--namespace", "-c", "--container", "--tail", "--since"}, all[i]):
			i++
		case !strings.HasPrefix(all[i], "-"):
			rest = append(rest, all[i])
		}
	}
	return rest
}

// thingKinds maps Kubernetes kinds to the kinds of things.
var thingKinds = map[string]string{"Pod": "pod", "StatefulSet": "statefulset", "Node": "node", "Service": "service", "PersistentVolumeClaim": "volume"}

// thing returns the thing called "mysql-0", "pod mysql-0" or "pod/mysql-0". Without a name it returns the selected thing.
func (t *parser) thing(said []string, namespace string, selected explain.Thing) (explain.Thing, error) {
	if len(said) == 0 {
		return selected, nil
	}
	name, kind := strings.Join(said, " "), ""
	if before, after, two := strings.Cut(strings.Replace(name, "/", " ", 1), " "); two && kindCalled(before) != "" {
		kind, name = kindCalled(before), after
	}
	if namespace != "" && !strings.Contains(name, "/") && !t.homes.has("Node", name) {
		name = namespace + "/" + name
	}
	for _, k := range simpleKinds {
		if kind != "" && k != kind || !t.homes.has(k, name) {
			continue
		}
		namespace, bare := lang.CutNamespace(name)
		return explain.Thing{Kind: thingKinds[k], Name: trace.Name(cmp.Or(namespace, t.homes.of(k, bare)[0]), bare)}, t.unique(k, name)
	}
	return explain.Thing{}, mistake("nothing is named "+words.Quoted(name)+" now", words.DidYouMean(name, t.things()))
}

// kindCalled returns the kind that kubectl means by a word such as "pod", "pods" or "po", or "" if no thing has that kind.
func kindCalled(word string) string {
	for kind := range thingKinds {
		k, _ := kinds.Named(kind)
		if lower := strings.ToLower(kind); strings.EqualFold(word, lower) || strings.EqualFold(word, lower+"s") || word == k.Short() {
			return kind
		}
	}
	return ""
}

// things returns the names that questions can be about. A name that several things have stands for the first of them.
func (t *parser) things() (names []string) {
	seen := map[string]bool{}
	for _, kind := range simpleKinds {
		for _, name := range t.names[kind] {
			if !seen[name] {
				seen[name], names = true, append(names, name)
			}
		}
	}
	return names
}

// Suggest returns the ways to continue a line: first requests, which do no harm, then commands.
func Suggest(line string, scene *story.Scene, s *lang.Scenario) (all []string) {
	said := strings.TrimLeft(line, " ")
	var t *parser
	for _, r := range Requests {
		switch {
		case strings.HasPrefix(r.Word, said) && r.Word != said:
			all = append(all, r.Word)
		case strings.HasPrefix(said+" ", r.Word+" "):
			if t == nil {
				t = newParser(scene, s)
			}
			for _, whole := range prefixed(r.Word+" ", t.subjects(r.Word)) {
				_, name := lang.CutNamespace(whole)
				if strings.HasPrefix(whole, said) && whole != said || name != whole && strings.HasPrefix(r.Word+" "+name, said) {
					all = append(all, whole)
				}
			}
		}
	}
	return append(all, Complete(line, scene, s)...)
}

// Doc describes the word that a line consists of, or returns "" if there are more words.
func Doc(line string) string {
	for _, r := range Requests {
		if r.Word == line {
			return r.Doc
		}
	}
	if strings.Contains(line, " ") {
		return ""
	}
	return described(line)
}

// subjects returns the words that can follow a request.
func (t *parser) subjects(word string) []string {
	switch word {
	case "for":
		return []string{"1m", "5m", "30m"}
	case "logs":
		return t.pods()
	case "why":
		return append([]string{"all"}, t.things()...)
	}
	return t.things()
}

// Questions lists the requests about a thing, for its menu.
func Questions(t explain.Thing) (choices []Choice) {
	if !describe.Known(t.Kind) {
		return nil
	}
	if t.Kind == "pod" {
		choices = append(choices, Choice{"show the record of its containers", "logs"})
	}
	return append(choices, Choice{"explain why it is stuck", "why"}, Choice{"describe it", "describe"}, Choice{"list its events", "events"})
}
