package main

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"
)

// inSource are the pages that only make sense together with the source.
var inSource = []string{"share/doc/sim/docs/architecture.md", "share/doc/sim/docs/development.md"}

// docs returns the pages and examples of a package. Links to files that are not included become plain text, with a note that the file is in the
// source.
func (r *release) docs() ([]file, error) {
	const dir = "share/doc/sim"
	all, err := filesLike(r.source, dir, kept...)
	all = slices.DeleteFunc(all, func(f file) bool { return slices.Contains(inSource, f.name) })
	there := map[string]bool{}
	for _, f := range all {
		there[f.name] = true
	}
	for i, f := range all {
		if path.Ext(f.name) == ".md" {
			all[i].data = r.urls.filledIn(linked(f, there))
		}
	}
	return all, err
}

// filledIn returns a page with the addresses that are known in place of their placeholders.
func (a addresses) filledIn(page []byte) []byte {
	for placeholder, address := range map[string]string{"URL-OF-THE-PACKAGES": a.packages, "URL-OF-THE-REPOSITORY": a.repository} {
		if address != "" {
			page = bytes.ReplaceAll(page, []byte(placeholder), []byte(address))
		}
	}
	return page
}

// link matches a link from a page to another file.
var link = regexp.MustCompile(`\[([^\]\n]+)\]\(([^)#:\s]+)(?:#[^)\s]*)?\)`)

// linked returns a page without links to missing files.
func linked(page file, there map[string]bool) []byte {
	return link.ReplaceAllFunc(page.data, func(whole []byte) []byte {
		found := link.FindSubmatch(whole)
		if there[path.Join(path.Dir(page.name), string(found[2]))] {
			return whole
		}
		return []byte(strings.TrimSpace(string(found[1])) + " (in the source)")
	})
}
