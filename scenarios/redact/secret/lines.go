package secret

import (
	"slices"
	"strings"

	"statefulsim/controller/lazy"
)

// This file works on the lines of YAML or JSON that may not parse, since errors and diffs quote such lines.

var (
	secretKind = lazy.Regexp(`\bkind\\?"?: *\\?["']?\w*Secret\b`)
	dataKey    = lazy.Regexp(`(?:^|[\s{,])\\?"?(?:data|stringData)\\?"?:`)
	// key matches a key in a mapping, up to its value.
	key = lazy.Regexp(`^\s*(?:- )?"?[\w./-]+"?:(?: +|$)`)
	// pair matches a value in a mapping between braces.
	pair = lazy.Regexp(`: *("(?:[^"\\]|\\.)*"|'[^']*'|[^\s,{}][^,{}]*)`)
	// punctuation matches what stands between the items of a list.
	punctuation = lazy.Regexp(`["']?\n *- +["']?|["']?,\s+["']?|",\s*"|["']?\]?\n *"?args"?:\s*(?:\[|- )\s*["']?|\[["']?|["']?\]`)
)

// reach is how many lines around a line say what it is.
const reach = 200

// InLine returns the confidential parts of the line with an index. It takes more for confidential than Find does, since it lacks the structure.
func InLine(lines []string, i int) []Span {
	const context = 12 // lines that may name the tool or the variable
	line := strings.TrimSuffix(lines[i], "\r")
	spans := inSecret(lines, i)
	before := strings.Join(append(slices.Clone(lines[max(i-context, 0):i]), ""), "\n")
	before = before[max(len(before)-4096, 0):]
	asList := punctuation.ReplaceAllStringFunc(before+line+"\n- ", func(s string) string { return strings.Repeat(Between, len(s)) })
	for _, s := range slices.Concat(Find(before+line, nil).Spans, Find(asList, nil).Spans) {
		if s.From, s.To = max(s.From-len(before), 0), min(s.To-len(before), len(line)); s.From < s.To {
			spans = append(spans, s)
		}
	}
	if k := key.FindString(line); k != "" && len(k) < len(line) && !strings.HasSuffix(k, "name: ") && besidePassword(lines, i) {
		spans = append(spans, Span{From: len(k), To: len(line)})
	}
	slices.SortFunc(spans, func(a, b Span) int { return a.From - b.From })
	var joined []Span
	for _, s := range spans {
		if n := len(joined); n > 0 && s.From <= joined[n-1].To {
			joined[n-1].To = max(joined[n-1].To, s.To)
		} else {
			joined = append(joined, s)
		}
	}
	return joined
}

// besidePassword reports whether a line is a field of a variable with the name of a password, whatever its key is and wherever the name stands.
func besidePassword(lines []string, i int) bool {
	names := func(j int) bool {
		name, is := strings.CutPrefix(strings.TrimLeft(lines[j], " \t-"), "name: ")
		return is && GradeOf(strings.TrimSpace(name)) == Password && strings.ToUpper(name) == name
	}
	if strings.HasPrefix(strings.TrimSpace(lines[i]), "- ") {
		return i+1 < len(lines) && !strings.HasPrefix(strings.TrimSpace(lines[i+1]), "- ") && names(i+1)
	}
	return i > 0 && names(i-1)
}

// Mask is what stands for a confidential part of a line.
const Mask = "***"

// Masked returns a line with Mask in place of its spans, and where a byte of it has moved.
func Masked(line string, spans []Span, at int) (string, int) {
	for _, s := range slices.Backward(spans) {
		line = line[:s.From] + Mask + line[s.To:]
		if at >= s.To {
			at += len(Mask) - (s.To - s.From)
		} else if at > s.From {
			at = s.From
		}
	}
	return line, at
}

// inSecrets returns the values of the Secrets in a text, such as a script that applies one.
func inSecrets(text string) (spans []Span) {
	if !secretKind.MatchString(text) {
		return nil
	}
	lines, at := strings.Split(text, "\n"), 0
	for i, line := range lines {
		for _, s := range inSecret(lines, i) {
			written := strings.Trim(line[s.From:s.To], `"' `)
			if from := at + s.From + strings.Index(line[s.From:], written); !variable.MatchString(written) && strings.Trim(written, "|>-+") != "" {
				spans = append(spans, Span{From: from, To: from + len(written), Grade: Password, Value: written})
			}
		}
		at += len(line) + 1
	}
	return spans
}

// inSecret returns the parts of a line that are values of a Secret.
func inSecret(lines []string, i int) (spans []Span) {
	line := strings.TrimSuffix(lines[i], "\r")
	if at := dataKey.FindStringIndex(line); at != nil && strings.Trim(line[at[1]:], " {") != "" && isOfSecret(lines, i) {
		rest := line[at[1]:]
		if !strings.HasPrefix(strings.TrimSpace(rest), "{") {
			return []Span{{From: at[1], To: len(line)}}
		}
		for _, m := range pair.FindAllStringSubmatchIndex(rest, -1) {
			spans = append(spans, Span{From: at[1] + m[2], To: at[1] + m[3]})
		}
		return spans
	}
	// A line without a key belongs to the value above it, even if it is not indented enough.
	depth, parents := indentation(line), 0
	if !key.MatchString(line) && !strings.HasPrefix(line, "---") && strings.TrimSpace(line) != "EOF" {
		depth++
	}
	for j := i - 1; j >= max(i-reach, 0) && depth > 0; j-- {
		if strings.TrimSpace(lines[j]) == "" || indentation(lines[j]) >= depth {
			continue
		}
		if dataKey.MatchString(lines[j]) && isOfSecret(lines, j) {
			from := indentation(line)
			if k := key.FindString(line); k != "" && parents == 0 {
				from = len(k)
			}
			if from < len(line) {
				spans = append(spans, Span{From: from, To: len(line)})
			}
			break
		}
		depth, parents = indentation(lines[j]), parents+1
	}
	return spans
}

func indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }

// isOfSecret reports whether the key data in a line belongs to a Secret: whether the object around it has that kind.
func isOfSecret(lines []string, i int) bool {
	if strings.Contains(lines[i], "stringData") || secretKind.MatchString(lines[i]) {
		return true
	}
	depth := indentation(lines[i])
	for _, step := range []int{-1, 1} {
		for j := i + step; j >= max(i-reach, 0) && j < min(i+reach, len(lines)) && !strings.HasPrefix(lines[j], "---"); j += step {
			outside := indentation(lines[j]) < depth && strings.TrimSpace(lines[j]) != ""
			if indentation(lines[j]) <= depth && (!outside || step < 0) && secretKind.MatchString(lines[j]) {
				return true
			}
			if outside {
				break
			}
		}
	}
	return false
}
