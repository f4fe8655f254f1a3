package command

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/describe"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// Request is a line that does not act on the world: a question about the present instant, or a request to extend the run.
type Request struct {
	Word   string        // one of Requests, or the verb of a read-only kubectl command
	About  inspect.Thing // the zero value unless the question is about one thing that the views draw
	Longer time.Duration // for "for 5m"

	Kubectl lang.Kubectl // the read-only command that answers it, if there is one
	Logs    describe.LogOptions
	Narrow  bool // the user has not chosen the columns of the table, so empty ones may be left out
}

// Requests are the first words of requests, besides those of kubectl commands that only read.
var Requests = []struct{ Word, Doc string }{
	{"why", "what is stuck and which fixes help; also why all"},
	{"describe", "the output of kubectl describe"},
	{"logs", "the simulator's record of a pod's containers"},
	{"events", "the Events of an object; also events all"},
	{"for", "extend the run: for 5m"},
}

// ParseRequest parses a request. is is false for any other line. A question without a name is about the selected thing.
func ParseRequest(line string, selected inspect.Thing, scene *story.Scene, s *lang.Scenario) (r Request, is bool, err error) {
	return ParseRequestWith(line, selected, scene, s, nil)
}

// ParseRequestWith is ParseRequest for a user whose files can be read, as apply -f FILE --dry-run needs.
func ParseRequestWith(
	line string, selected inspect.Thing, scene *story.Scene, s *lang.Scenario, files Files,
) (r Request, is bool, err error) {
	all := pieces(line)
	if len(all) > 2 && all[1] == "--context" && s.Copies(cmdline.Context(line)) { // as sim prints it
		all = slices.Delete(all, 1, 3)
	}
	all, saidKubectl := verbFirst(all)
	t := newParser(scene, s)
	t.files = files
	if isKubectl := len(all) > 0 && (cmdline.Known(all[0]) || isRequest(all)); isKubectl {
		if err := shellSyntax(line); err != nil {
			return r, true, err
		}
	}
	if !isRequest(all) {
		return t.readOnly(all, saidKubectl)
	}
	switch all[0] {
	case "for":
		if r.Longer, err = time.ParseDuration(strings.Join(all[1:], "")); err != nil || r.Longer <= 0 {
			err = mistake("for needs a duration", "write it like for 5m")
		}
	case "why":
		r, err = t.why(all, selected)
	case "describe":
		r, err = t.describe(all, selected)
	case "logs":
		r, err = t.logs(all, selected)
	case "events":
		if saidKubectl { // kubectl knows no selection
			selected = inspect.Thing{}
		}
		r, err = t.events(all, selected)
	}
	r.Word = all[0]
	return r, true, err
}

// isRequest reports whether the first word is one of Requests.
func isRequest(all []string) bool {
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
func (t *parser) thing(said []string, namespace string, selected inspect.Thing) (inspect.Thing, error) {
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
		return inspect.Thing{Kind: thingKinds[k], Name: trace.Name(cmp.Or(namespace, t.homes.of(k, bare)[0]), bare)}, t.unique(k, name)
	}
	return inspect.Thing{}, mistake("nothing is named "+words.Quoted(name)+" now", words.DidYouMean(name, t.things()))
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
	if rest, short := strings.CutPrefix(said, "k "); short {
		for _, whole := range Suggest("kubectl "+rest, scene, s) {
			all = append(all, "k "+strings.TrimPrefix(whole, "kubectl "))
		}
		return all
	}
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
	return slices.Concat(all, tablesFor(said, s), editsFor(said, scene, s), Complete(line, scene, s))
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
	if doc := described(line); doc != "" {
		return doc
	}
	return tableDoc(line)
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
func Questions(t inspect.Thing) (choices []Choice) {
	if !describe.Known(t.Kind) {
		return nil
	}
	if t.Kind == "pod" {
		choices = append(choices, Choice{"show its logs", "logs"})
	}
	return append(choices, Choice{"explain why it is stuck", "why"}, Choice{"describe it", "describe"}, Choice{"list its events", "events"})
}
