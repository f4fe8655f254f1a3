package check

import (
	"fmt"
	"path"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/aymanbagabas/go-udiff"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/source"
)

// changed returns the files whose text differs, and the directory in which their diffs apply unless it is the current one.
func (s *Search) changed(before, after *scenarios.Given) (all []FileChange, dir string) {
	if s.Editor != nil && !s.Anywhere {
		before, after = s.Editor.Sources(after)
	}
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
		f.Diff, f.Masked = unified(name, f.Before == nil, source.ForDiff(f.Before), source.ForDiff(f.After))
	}
	return all, dir
}

// unified are the differences between two texts as patch and "git apply" take them. They show no secret: with less context if that
// is enough, and otherwise masked. Those lose their heads, so that no program writes the mask into a manifest.
func unified(name string, created bool, before, after string) (diff string, masked bool) {
	name = path.Clean("/" + name)
	edits := udiff.Lines(before, after)
	old := diffLabel("a" + name)
	if created {
		old = "/dev/null"
	}
	for _, context := range []int{udiff.DefaultContextLines, 1} {
		u, err := udiff.ToUnifiedDiff(old, diffLabel("b"+name), before, edits, context)
		if err != nil {
			panic(err) // the edits were made from this text
		}
		masked = mask(u.Hunks, strings.Split(before, "\n"), strings.Split(after, "\n"))
		if diff = u.String(); !masked {
			return diff, false
		}
	}
	lines := strings.SplitAfter(diff, "\n")
	lines[1] = ""
	for i, line := range lines {
		if i == 0 {
			lines[i] = " " + words.Printable(name[1:]) + "\n"
		} else if strings.HasPrefix(line, "@@") {
			lines[i] = " …\n"
		}
	}
	return strings.Join(lines, ""), true
}

// mask hides the secrets in the lines of a diff, and reports whether there are any. A hunk does without a first line that has one.
func mask(hunks []*udiff.Hunk, before, after []string) (masked bool) {
	grown := 0
	for _, h := range hunks {
		h.ToLine = h.FromLine + grown // udiff does not count the lines between the edits of a hunk
		if len(h.Lines) > 2 && h.Lines[0].Kind == udiff.Equal && h.Lines[1].Kind != udiff.Equal && secret.InLine(before, h.FromLine-1) != nil {
			h.Lines, h.FromLine, h.ToLine = h.Lines[1:], h.FromLine+1, h.ToLine+1
		}
		from, to := h.FromLine-1, h.ToLine-1
		for i, line := range h.Lines {
			var spans []secret.Span
			if line.Kind != udiff.Insert {
				spans, from = secret.InLine(before, from), from+1
			}
			if line.Kind != udiff.Delete {
				spans, to = secret.InLine(after, to), to+1
			}
			h.Lines[i].Content, _ = secret.Masked(line.Content, spans, 0)
			masked = masked || spans != nil
		}
		grown = to - from
	}
	return masked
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
