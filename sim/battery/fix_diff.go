package battery

import (
	"fmt"
	"path"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/aymanbagabas/go-udiff"

	"statefulsim/scenarios"
)

// changed returns the files whose text differs, and the directory in which their diffs apply unless it is the current one.
func (s *Search) changed(before, after *scenarios.Given) (all []FileChange, dir string) {
	all = []FileChange{}
	var stored []string
	for i, f := range before.Files {
		if now := after.Files[i]; string(now.Data) != string(f.Data) {
			all = append(all, FileChange{Name: f.Name, Before: f.Data, After: now.Data, Piped: f.Piped})
			if !f.Piped {
				stored = append(stored, f.Name)
			}
		}
	}
	var paths map[string]string
	if s.Locate != nil {
		dir, paths = s.Locate(stored)
	}
	for i := range all {
		f := &all[i]
		name, located := paths[f.Name]
		if !located {
			name = f.Name
		}
		f.Diff = unified(name, string(f.Before), string(f.After))
	}
	return all, dir
}

// unified are the differences between two texts as patch and "git apply" take them.
func unified(name, before, after string) string {
	name = path.Clean("/" + name)
	return udiff.Unified(diffLabel("a"+name), diffLabel("b"+name), before, after)
}

// diffLabel writes a path for the head of a diff as git does without core.quotePath (quote.c, quote_c_style; diff.c, DIFF_SYMBOL_FILEPAIR_MINUS).
// Not every patch reads quotes, so a tab ends a path that only has spaces inside.
func diffLabel(name string) string {
	var escaped strings.Builder
	for rest := name; rest != ""; {
		r, size := utf8.DecodeRuneInString(rest)
		switch {
		case r == '"' || r == '\\':
			escaped.WriteString(`\` + rest[:size])
		case r == utf8.RuneError || !strconv.IsPrint(r):
			for _, b := range []byte(rest[:size]) {
				fmt.Fprintf(&escaped, `\%03o`, b)
			}
		default:
			escaped.WriteString(rest[:size])
		}
		rest = rest[size:]
	}
	switch {
	case escaped.String() != name || strings.HasSuffix(name, " "):
		return `"` + escaped.String() + `"`
	case strings.Contains(name, " "):
		return name + "\t"
	}
	return name
}
