package jsonpath

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"statefulsim/controller/words"
)

// Template is the argument of -o jsonpath: text with {PATH}, {"text"} and {range PATH}…{end} in it.
type Template []part

// part is a text, a path, or a range over a path.
type part struct {
	text    string
	isPath  bool
	steps   []string
	isRange bool
	body    Template
}

// ParseTemplate reads a template.
func ParseTemplate(text string) (Template, error) {
	open := []part{{}} // the template itself, and the ranges that have not ended
	add := func(p part) { open[len(open)-1].body = append(open[len(open)-1].body, p) }
	for text != "" {
		plain, rest, hasAction := strings.Cut(text, "{")
		if add(part{text: plain}); !hasAction {
			break
		}
		end := closingBrace(rest)
		if end < 0 {
			return nil, errors.New("a { is not closed")
		}
		action := strings.TrimSpace(rest[:end])
		text = rest[end+1:]
		if last := len(open) - 1; action == "end" {
			if last == 0 {
				return nil, errors.New("{end} has no {range}")
			}
			ended := open[last]
			open = open[:last]
			add(ended)
			continue
		}
		switch p, ok := parseAction(action); {
		case !ok:
			return nil, fmt.Errorf("sim cannot read %s", words.Quoted("{"+action+"}"))
		case p.isRange:
			open = append(open, p)
		default:
			add(p)
		}
	}
	if len(open) > 1 {
		return nil, errors.New("{range} has no {end}")
	}
	return open[0].body, nil
}

// closingBrace returns the index of the first } outside quotes, or -1.
func closingBrace(text string) int {
	var quoting words.Quoting
	return strings.IndexFunc(text, func(c rune) bool {
		quoting.Read(c)
		return c == '}' && !quoting.Open()
	})
}

// parseAction reads what stands between braces.
func parseAction(action string) (p part, ok bool) {
	if n := len(action); n >= 2 && action[0] == '\'' && action[n-1] == '\'' {
		action = `"` + strings.ReplaceAll(action[1:n-1], `"`, `\"`) + `"`
	}
	if text, err := strconv.Unquote(action); err == nil {
		return part{text: text}, true
	}
	path, isRange := strings.CutPrefix(action, "range ")
	steps, ok := Steps(strings.TrimLeft(path, " $@"))
	return part{isPath: true, isRange: isRange, steps: steps}, ok
}

// Print fills in the template for a JSON document. As in kubectl get, a missing field prints nothing.
func (t Template) Print(document any) string {
	var b strings.Builder
	for _, p := range t {
		if !p.isPath {
			b.WriteString(p.text)
			continue
		}
		for i, value := range All(document, p.steps...) {
			switch {
			case p.isRange:
				b.WriteString(p.body.Print(value))
			case i > 0:
				b.WriteString(" " + printed(value))
			default:
				b.WriteString(printed(value))
			}
		}
	}
	return b.String()
}

// printed returns a string without quotes, and any other value as JSON.
func printed(value any) string {
	if text, is := value.(string); is {
		return text
	}
	text, _ := json.Marshal(value) // it came from JSON
	return string(text)
}
