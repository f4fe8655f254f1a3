package source

import (
	"strings"

	"statefulsim/controller/lazy"
)

// outline returns only the kind of a CustomResourceDefinition, or nil for another document. Some are megabytes long, so Whole parses them only
// on demand.
func outline(t *Text, content string) *Node {
	const kind = "kind: CustomResourceDefinition\n"
	at := 0
	if !strings.HasPrefix(content, kind) {
		if at = strings.Index(content, "\n"+kind) + 1; at == 0 {
			return nil
		}
	}
	root := &Node{Place: Place{t, 1, 1}, Kind: Mapping, Raw: content, Size: 1}
	add := func(name, value string, line int) {
		root.Add(Key{name, Place{t, line, 1}}, &Node{Place: Place{t, line, len(name) + 3}, Kind: String, Text: value, Size: 1})
	}
	add("apiVersion", "apiextensions.k8s.io/v1", 1)
	add("kind", "CustomResourceDefinition", strings.Count(content[:at], "\n")+1)
	return root
}

// Outlined returns the text of a document of which ParseManifest has returned only an outline, or "" for any other node.
func Outlined(n *Node) string {
	if n.Kind != Mapping {
		return ""
	}
	return n.Raw
}

// Whole parses the document of an outline, like ParseManifest.
func Whole(outline *Node, report func(Problem)) *Node {
	return parseManifest(outline.In, outline.Raw, Part{Text: outline.Raw}, report)
}

// endsWithKey matches the end of a text that is followed by the value of the key kind.
var endsWithKey = lazy.Regexp(`kind["']?:\s+["']?$`)

// MayDefine reports whether the text of an outline names a group, and has a kind as the value of a key kind.
func MayDefine(outline *Node, group, kind string) bool {
	if !strings.Contains(outline.Raw, group) {
		return false
	}
	for rest := outline.Raw; ; {
		before, after, found := strings.Cut(rest, kind)
		if !found {
			return false
		}
		if (after == "" || strings.ContainsRune(" \t\r\n\"',}", rune(after[0]))) && endsWithKey.MatchString(before[max(len(before)-32, 0):]) {
			return true
		}
		rest = after
	}
}
