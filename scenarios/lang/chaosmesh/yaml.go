package chaosmesh

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// object is a YAML mapping with ordered keys.
type object []field

// field is a key with its value: a string, an int, an object, a list of these, or nil, which omits the field.
type field struct {
	key   string
	value any
}

// list is a YAML list.
type list []any

// item is a list entry with a comment above it, or only the comment.
type item struct {
	comment []string
	value   any
}

// texts returns a list of texts, or nil if there are none.
func texts(all ...string) any {
	if len(all) == 0 {
		return nil
	}
	var l list
	for _, s := range all {
		l = append(l, s)
	}
	return l
}

// mapping returns a map as an object with sorted keys, or nil if it is empty.
func mapping(m map[string]string) any {
	if len(m) == 0 {
		return nil
	}
	var o object
	for key, value := range m {
		o = append(o, field{key, value})
	}
	slices.SortFunc(o, func(a, b field) int { return strings.Compare(a.key, b.key) })
	return o
}

// printer writes YAML.
type printer struct{ strings.Builder }

func (p *printer) line(indent int, text string) {
	p.WriteString(strings.TrimRight(strings.Repeat(" ", indent)+text, " ") + "\n")
}

// comment writes lines as comments.
func (p *printer) comment(indent int, lines ...string) {
	for _, line := range lines {
		p.line(indent, "# "+words.Printable(line))
	}
}

// object writes a mapping. Its first line begins with lead, which is as wide as the indentation of the other lines.
func (p *printer) object(indent int, lead string, o object) {
	for _, f := range o {
		if f.value == nil {
			continue
		}
		head := lead + scalar(f.key) + ":"
		pad := indent - len(lead)
		switch v := f.value.(type) {
		case object:
			p.line(pad, head)
			p.object(indent+2, "", v)
		case list:
			p.line(pad, head)
			p.list(indent+2, v)
		default:
			p.line(pad, head+" "+atom(v))
		}
		lead = ""
	}
}

func (p *printer) list(indent int, l list) {
	for _, v := range l {
		if i, is := v.(item); is {
			p.comment(indent, i.comment...)
			v = i.value
		}
		switch v := v.(type) {
		case nil:
		case object:
			p.object(indent+2, strings.Repeat(" ", indent)+"- ", v)
		default:
			p.line(indent, "- "+atom(v))
		}
	}
}

// atom returns a value on one line.
func atom(v any) string {
	if n, is := v.(int); is {
		return strconv.Itoa(n)
	}
	return scalar(v.(string))
}

// plain matches texts that need no quotes in any version of YAML.
var plain = lazy.Regexp(`^[A-Za-z/][-A-Za-z0-9_./]*$`)

var reserved = []string{"null", "true", "false", "yes", "no", "on", "off", "y", "n"}

func scalar(s string) string {
	if plain.MatchString(s) && !slices.Contains(reserved, strings.ToLower(s)) {
		return s
	}
	quoted, err := json.Marshal(s)
	if err != nil {
		panic(err) // a text can always be marshalled
	}
	return string(quoted)
}
