package dumpfile

import (
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// Secrets get stand-ins as those of manifests do. Judging every field of every pod would take a minute, so only the parts that can have a secret
// are judged, and equal parts once. That also keeps a template equal to its revision and to its pods.

// part is a value that may have secrets, within as much of its object as is needed to judge it.
type part struct {
	tree  *source.Node
	depth int    // so often the value is the last one of the tree
	safe  string // the value with stand-ins, if it has secrets
}

type placed struct {
	span
	*part
}

// finder finds the parts of objects.
type finder struct {
	known map[string]*part
	all   []*part
	entry *entry
	trees forest
}

// withStandIns replaces the secrets of entries, and returns their table. The entries of a file that Write wrote have stand-ins already, and must
// stay as they are for a run to repeat.
func withStandIns(entries []*entry, areSafe bool) *redact.Table {
	table, f := redact.New(), finder{known: map[string]*part{}, trees: forest{}}
	var taken []string
	for _, e := range entries {
		switch f.entry = e; {
		case areSafe:
			for rest, found := e.json, true; found; {
				if _, rest, found = strings.Cut(rest, "redacted"); found {
					taken = append(taken, "redacted"+rest[:len(rest)-len(strings.TrimLeft(rest, "0123456789"))])
				}
			}
		case e.kind == kinds.Definitions:
		case e.kind == kinds.Secret && field(e.json, "kind") == "": // as the API server lists it
			f.note(span{0, len(e.json)}, `{"kind":"Secret",`+e.json[1:], 0)
		case e.kind == kinds.Secret || e.kind == kinds.ConfigMap || e.kind.Custom() || !e.kind.Registered() && e.kind != event:
			f.note(span{0, len(e.json)}, e.json, 0)
		default:
			f.find(span{0, len(e.json)})
		}
		table.Public(e.name, e.namespace)
	}
	if areSafe {
		table.Learn([]*source.Node{{Kind: source.String, Text: strings.Join(taken, " ")}}) // so that no other value gets one of them
		return table
	}
	trees := make([]*source.Node, len(f.all))
	for i, p := range f.all {
		trees[i] = p.tree
	}
	for i, safe := range table.Objects(trees) {
		was := trees[i]
		for range f.all[i].depth {
			was, safe = was.Values[len(was.Values)-1], safe.Values[len(safe.Values)-1]
		}
		if safe != was {
			f.all[i].safe = string(safe.AppendJSON(nil))
		}
	}
	table.ForgetTrees()
	for _, e := range entries {
		e.replace()
	}
	return table
}

func (e *entry) replace() {
	var b strings.Builder
	at := 0
	for _, p := range e.parts {
		if p.safe != "" {
			b.WriteString(e.json[at:p.from])
			b.WriteString(p.safe)
			at = p.to
		}
	}
	if at > 0 {
		e.json = b.String() + e.json[at:]
	}
	e.parts = nil
}

func (f *finder) note(at span, within string, depth int) {
	p := f.known[within]
	if p == nil {
		p = &part{tree: f.trees.newTree(within), depth: depth}
		f.known[within], f.all = p, append(f.all, p)
	}
	f.entry.parts = append(f.entry.parts, placed{at, p})
}

// find notes the parts within a value of a kind that Kubernetes defines.
func (f *finder) find(in span) {
	object := in.in(f.entry.json)
	for key, member := range members(object) {
		at, value := span{in.from + member.from, in.from + member.to}, member.in(object)
		switch key {
		case "labels", "matchLabels", "selector", "nodeSelector", "resources", "affinity", "volumeMounts", "tolerations", "ownerReferences":
		case "annotations":
			for name, one := range members(value) {
				f.note(span{at.from + one.from, at.from + one.to}, `{"annotations":{"`+name+`":`+one.in(value)+"}}", 2)
			}
		case "env":
			for _, one := range members(value) {
				f.note(span{at.from + one.from, at.from + one.to}, `{"env":[`+one.in(value)+"]}", 2)
			}
		case "command", "args": // the program and each word say what the next one is
			within := "{"
			for _, other := range []string{"image", "command", "args"} {
				if has := field(object, other); other != key && has != "" {
					within += `"` + other + `":` + has + ","
				}
			}
			f.note(at, within+`"`+key+`":`+value+"}", 1)
		case "message", "httpGet", "parameters", "volumeAttributes", "options", "mountOptions", "attachmentMetadata", "gitRepo":
			f.note(at, `{"`+key+`":`+value+"}", 1)
		default:
			f.find(at)
		}
	}
}
