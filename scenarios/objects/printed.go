package objects

import (
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// This file handles text that other programs add around or inside manifests.

// A release as "helm install --dry-run" prints it (helm.sh/helm pkg/cmd/status.go:statusPrinter.WriteTable): a header, its hooks, its
// manifests and its notes.
var (
	releaseHead = lazy.Regexp(`\ANAME: .*\n(?:[A-Z][A-Z ]*:.*\n)+`)
	releasePart = lazy.Regexp(`(?m)^(HOOKS|MANIFEST|NOTES):$`)
)

// released returns only the manifests of a release, on their original lines. It returns any other text unchanged. has is false for a release
// without manifests.
func released(content string) (manifests string, has bool) {
	if !releaseHead.MatchString(content) {
		return content, true
	}
	parts := releasePart.FindAllStringIndex(content, -1)
	if !slices.ContainsFunc(parts, func(p []int) bool { return content[p[0]:p[1]] == "MANIFEST:" }) {
		return "", false
	}
	var b strings.Builder
	blank := func(text string) { b.WriteString(strings.Repeat("\n", strings.Count(text, "\n"))) }
	blank(content[:parts[0][0]])
	for i, p := range parts {
		end := len(content)
		if i+1 < len(parts) {
			end = parts[i+1][0]
		}
		if content[p[0]:p[1]] == "NOTES:" { // they come last, and may contain anything
			blank(content[p[0]:])
			break
		}
		b.WriteString(content[p[1]:end])
	}
	return b.String(), true
}

// withoutSealed accepts an object encrypted by sops, with the encrypted values as its texts, since their content is not needed to run it. The
// data of such a Secret is not base64.
func withoutSealed(n *source.Node) *source.Node {
	if n.Get("sops") == nil {
		return n
	}
	n = n.Without("sops")
	data := n.Get("data")
	if n.TextAt("kind") != "Secret" || data == nil || data.Kind != source.Mapping {
		return n
	}
	sealed, open := *data, *data
	sealed.Keys, sealed.Values, open.Keys, open.Values = nil, nil, nil, nil
	for i, k := range data.Keys {
		if strings.HasPrefix(data.Values[i].Text, "ENC[") {
			sealed.Add(k, data.Values[i])
		} else {
			open.Add(k, data.Values[i])
		}
	}
	for i, k := range n.Keys {
		if k.Name == "data" {
			n.Values[i] = &open
		}
	}
	if own := n.Get("stringData"); own != nil && own.Kind == source.Mapping {
		for i, k := range own.Keys {
			sealed.Add(k, own.Values[i])
		}
	}
	return n.With(source.Key{Name: "stringData", Place: data.Place}, &sealed)
}
