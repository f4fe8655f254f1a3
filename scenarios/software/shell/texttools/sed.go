package texttools

import (
	"slices"
	"strings"

	"statefulsim/scenarios/software/shell"
)

// sed runs the commands s/…/…/ and /…/d.
func sed(c *Call) (Result, error) {
	c.Args = slices.Clone(c.Args)
	for i, word := range c.Args {
		if strings.HasPrefix(word, "-i") { // the rest is the suffix of a backup
			c.Args[i] = "-i"
		}
	}
	given, files, ok := c.options("Eri", "e", "--regexp-extended=E", "--in-place=i", "--expression=e")
	if !given.Has("e") && len(files) > 0 {
		given["e"], files = files[0], files[1:]
	}
	edits, parsed := parseEdits(given["e"], given.Has("E", "r"))
	edit := func(text string) (string, error) {
		if !ok || !parsed {
			return "", ErrUnsupported
		}
		return c.edit(text, edits)
	}
	switch {
	case given.Has("i") && c.Rewrite != nil:
		c.Rewrite(files, edit)
		return Result{}, nil
	case given.Has("i") || !ok || !parsed:
		return Result{}, ErrUnsupported
	}
	text, err := c.Read(files)
	if err == nil {
		text, err = edit(text)
	}
	return Result{Output: text}, err
}

// edit is one command of sed, in the syntax of package regexp.
type edit struct {
	expression, with string
	deletes, global  bool
}

func parseEdits(script string, isExtended bool) (all []edit, ok bool) {
	const between = "; \t\n"
	for script = strings.Trim(script, between); script != ""; script = strings.TrimLeft(script, between) {
		var parts []string
		switch {
		case script[0] == 's' && len(script) > 1:
			parts, script = delimited(script[2:], script[1], 2)
		case script[0] == '/':
			parts, script = delimited(script[1:], '/', 1)
		}
		end := strings.IndexAny(script, ";\n")
		if end < 0 {
			end = len(script)
		}
		flags := strings.TrimSpace(script[:end])
		script = script[end:]
		var e edit
		switch {
		case len(parts) == 1 && flags == "d":
			e = edit{expression: parts[0], deletes: true}
		case len(parts) == 2 && strings.Trim(flags, "gIi1") == "":
			e = edit{expression: parts[0], with: replacement.Replace(parts[1]), global: strings.Contains(flags, "g")}
		default:
			return nil, false
		}
		if !isExtended {
			e.expression = extended(e.expression)
		}
		if strings.ContainsAny(flags, "Ii") {
			e.expression = "(?i)" + e.expression
		}
		all = append(all, e)
	}
	return all, true
}

func (c *Call) edit(text string, edits []edit) (string, error) {
	for _, e := range edits {
		pattern, err := c.Work.Compile(e.expression, len(text))
		if err != nil {
			return "", ErrUnsupported
		}
		var out strings.Builder
		for whole := range strings.Lines(text) {
			line := strings.TrimSuffix(whole, "\n")
			at, end := pattern.FindStringSubmatchIndex(line), whole[len(line):]
			switch {
			case at == nil, line != "" && line == c.Placeholder:
			case e.deletes:
				continue
			case !c.Work.SpendEach(len(line)+1, len(e.with)+shell.Element):
				return "", c.Work.Excess
			case e.global:
				line = pattern.ReplaceAllString(line, e.with)
			default:
				line = line[:at[0]] + string(pattern.ExpandString(nil, e.with, line, at)) + line[at[1]:]
			}
			out.WriteString(line + end)
		}
		text = out.String()
	}
	return text, nil
}

// replacement turns that of sed into one of package regexp.
var replacement = strings.NewReplacer("$", "$$", `\&`, "&", "&", "${0}", `\1`, "${1}", `\2`, "${2}", `\3`, "${3}",
	`\4`, "${4}", `\5`, "${5}", `\6`, "${6}", `\7`, "${7}", `\8`, "${8}", `\9`, "${9}",
	`\n`, "\n", `\t`, "\t", `\\`, `\`, `\`, "")

// delimited cuts n parts off a text. Each ends with a delimiter, which a backslash escapes. parts is nil if there are
// fewer.
func delimited(text string, delimiter byte, n int) (parts []string, rest string) {
	var part []byte
	for i := 0; i < len(text); i++ {
		switch {
		case text[i] == '\\' && i+1 < len(text):
			if i++; text[i] != delimiter {
				part = append(part, '\\')
			}
			part = append(part, text[i])
		case text[i] != delimiter:
			part = append(part, text[i])
		default:
			if parts, part = append(parts, string(part)), nil; len(parts) == n {
				return parts, text[i+1:]
			}
		}
	}
	return nil, ""
}
