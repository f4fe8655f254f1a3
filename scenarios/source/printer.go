package source

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// Printer writes YAML.
type Printer struct{ strings.Builder }

// Line writes a line, indented by two spaces per level of depth.
func (p *Printer) Line(depth int, text string) {
	p.WriteString(strings.Repeat("  ", depth) + text + "\n")
}

// Key writes a top-level key with its value on the same line.
func (p *Printer) Key(name, value string) { p.Line(0, name+": "+value) }

// Text writes a top-level key with a text, unless the text is empty.
func (p *Printer) Text(name, value string) {
	if value != "" {
		p.Value(0, name+":", EscapeVariables(value))
	}
}

// List writes a top-level key with a list, one line per item, unless the list is empty.
func List[T any](p *Printer, name string, items []T, written func(T) string) {
	if len(items) == 0 {
		return
	}
	p.Line(0, name+":")
	for _, item := range items {
		p.Line(1, "- "+EscapeVariables(written(item)))
	}
}

// Pairs are the pairs of a mapping on one line.
type Pairs []string

// Add adds a key with a value that is already YAML.
func (p *Pairs) Add(key, value string) { *p = append(*p, key+": "+value) }

// Text adds a text, unless it is empty.
func (p *Pairs) Text(key, value string) {
	if value != "" {
		p.Add(key, Scalar(value))
	}
}

// Duration adds a duration, unless it is 0.
func (p *Pairs) Duration(key string, d time.Duration) {
	if d != 0 {
		p.Add(key, d.String())
	}
}

func (p Pairs) String() string { return "{" + strings.Join(p, ", ") + "}" }

// FlowList returns a list on one line.
func FlowList(items []string) string {
	written := make([]string, len(items))
	for i := range items {
		written[i] = Scalar(items[i])
	}
	return "[" + strings.Join(written, ", ") + "]"
}

var (
	bare    = lazy.Regexp(`^[A-Za-z/][-A-Za-z0-9 ._/=+]*$`)
	notBare = lazy.Regexp(`^(?i:true|false|null|yes|no|on|off|y|n|nan|inf)$`)
	timing  = lazy.Regexp(`^([0-9]+(\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$`)
)

// Scalar returns a text as a one-line YAML scalar that is valid in any position, with quotes only if they are needed.
func Scalar(s string) string {
	switch {
	case bare.MatchString(s) && !notBare.MatchString(s) && !strings.HasSuffix(s, " "), timing.MatchString(s):
		return s
	case strings.ContainsFunc(s, words.Unprintable) || !strings.ContainsAny(s, `"\`):
		return JSONString(s)
	}
	return "'" + strings.ReplaceAll(s, "'", "''") + "'"
}

// JSONString returns a text as a JSON string. YAML allows fewer characters as they are, so the unprintable ones are escaped, too.
func JSONString(s string) string {
	var out bytes.Buffer
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false) // conditions are full of < and &
	if err := e.Encode(s); err != nil {
		panic(err) // a string can always be marshalled
	}
	var b strings.Builder
	for _, r := range strings.TrimSuffix(out.String(), "\n") {
		if words.Unprintable(r) && r <= math.MaxUint16 {
			fmt.Fprintf(&b, `\u%04x`, r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// Value writes a JSON value after before, which is a key with its colon, the dash of a list, or both.
func (p *Printer) Value(depth int, before string, v any) {
	inside := depth + 1
	if strings.HasPrefix(before, "- ") {
		inside++
	}
	switch v := v.(type) {
	case map[string]any:
		switch {
		case len(v) == 0:
			p.Line(depth, before+" {}")
		case before == "-":
			p.mapping(depth, "- ", v)
		default:
			p.Line(depth, before)
			p.mapping(inside, "", v)
		}
	case []any:
		if len(v) == 0 {
			p.Line(depth, before+" []")
			return
		}
		p.Line(depth, before)
		for _, item := range v {
			p.Value(inside, "-", item)
		}
	case string:
		p.string(depth, inside, before, v)
	case nil:
		p.Line(depth, before+" null")
	default:
		p.Line(depth, before+" "+fmt.Sprint(v))
	}
}

// mapping writes the keys of a mapping, the first one after the dash if there is one.
func (p *Printer) mapping(depth int, dash string, v map[string]any) {
	for i, k := range orderedKeys(v) {
		if i == 1 && dash != "" {
			depth, dash = depth+1, ""
		}
		p.Value(depth, dash+Scalar(k)+":", v[k])
	}
}

// foremost are the keys that are written first.
var foremost = []string{"apiVersion", "kind", "name", "metadata"}

func orderedKeys(v map[string]any) []string {
	var keys []string
	for _, k := range foremost {
		if _, has := v[k]; has {
			keys = append(keys, k)
		}
	}
	for _, k := range slices.Sorted(maps.Keys(v)) {
		if !slices.Contains(foremost, k) {
			keys = append(keys, k)
		}
	}
	return keys
}

// string writes a text, as a block scalar if it has several lines and a block can represent them.
func (p *Printer) string(depth, inside int, before, s string) {
	body, ends := strings.CutSuffix(s, "\n")
	lines := strings.Split(body, "\n")
	if len(lines) == 1 && !ends || !blockable(lines) {
		p.Line(depth, before+" "+Scalar(s))
		return
	}
	style := " |"
	if !ends {
		style = " |-"
	}
	p.Line(depth, before+style)
	for _, line := range lines {
		p.Line(inside, line)
	}
}

// blockable reports whether a block scalar preserves the lines.
func blockable(lines []string) bool {
	if first, last := lines[0], lines[len(lines)-1]; first == "" || first[0] == ' ' || first[0] == '\t' || last == "" {
		return false
	}
	return !slices.ContainsFunc(lines, func(line string) bool {
		return strings.ContainsFunc(line, words.Unprintable) || strings.HasSuffix(line, " ")
	})
}

// YAMLOf returns a JSON object as a YAML document, or the data itself if it is anything else.
func YAMLOf(data []byte) []byte {
	var object map[string]any
	numbers := json.NewDecoder(bytes.NewReader(data))
	numbers.UseNumber()
	if numbers.Decode(&object) != nil || len(object) == 0 {
		return data
	}
	var p Printer
	p.mapping(0, "", object)
	return []byte(p.String())
}
