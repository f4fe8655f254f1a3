package source

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation"

	"statefulsim/controller/words"
)

// Decoder converts the values of a tree to Go values and collects the problems that it finds. Its methods accept a nil node for a missing
// key, and return the zero value for an invalid one, so that reading can continue.
type Decoder struct {
	Problems Problems
	Session  bool // durations may be as long as MaxSession
}

// Report adds a problem.
func (d *Decoder) Report(p Problem) { d.Problems = append(d.Problems, p) }

// Wrong reports a problem with the value of a node.
func (d *Decoder) Wrong(n *Node, what string, cure words.Cure) {
	d.Report(n.Problem(what, cure))
}

// WrongKey reports a problem with a key of a mapping.
func (d *Decoder) WrongKey(k Key, what string, cure words.Cure) {
	d.Report(k.Problem(what, cure))
}

// Mapping returns whether n is a mapping, and reports each key that is not among the names. of describes n in messages.
func (d *Decoder) Mapping(n *Node, of string, names ...string) bool {
	if n == nil {
		return false
	}
	// The lists of keys are whole, unlike those of words.OneOf: the language has few, and the reader may need the last.
	if n.Kind != Mapping {
		d.Wrong(n, of+" must be a mapping, not "+string(n.Kind), "its keys are: "+strings.Join(names, ", "))
		return false
	}
	for _, k := range n.Keys {
		if !slices.Contains(names, k.Name) {
			cure := words.Suggest(k.Name, names)
			if strings.ContainsAny(k.Name, "()<>=&|") { // the rest of a condition
				cure = "put the condition before it in quotes: within braces a comma begins the next key"
			} else if _, typo := cure.(words.Typo); !typo && len(names) > 0 {
				cure = "use one of: " + strings.Join(names, ", ")
			}
			d.WrongKey(k, of+" has no field "+words.Quoted(k.Name), cure)
		}
	}
	return true
}

// List returns the items of a list. of describes them in messages.
func (d *Decoder) List(n *Node, of string) []*Node {
	if n == nil || n.Kind == Null {
		return nil
	}
	if n.Kind != Sequence {
		d.Wrong(n, of+" must be a list, not "+string(n.Kind), `begin each item with "- "`)
		return nil
	}
	return n.Values
}

// Text returns a scalar as text.
func (d *Decoder) Text(n *Node) string {
	if n == nil {
		return ""
	}
	switch n.Kind {
	case Mapping, Sequence, Null:
		d.Wrong(n, "the value must be a string, not "+string(n.Kind), "")
		return ""
	}
	return n.Text
}

// Verbatim returns a text that is shown later as written. It may have several lines.
func (d *Decoder) Verbatim(n *Node) string {
	text := strings.TrimSpace(d.Text(n))
	if strings.ContainsFunc(text, ControlsTerminal) {
		d.Wrong(n, "the text contains a character that cannot be printed", "remove it")
		return ""
	}
	return text
}

// Line returns a text to be shown on one line: white space and unprintable characters become single spaces.
func (d *Decoder) Line(n *Node) string {
	return strings.Join(strings.FieldsFunc(d.Text(n), func(c rune) bool { return c == ' ' || words.Unprintable(c) }), " ")
}

// Paragraphs returns a text to be shown on several lines.
func (d *Decoder) Paragraphs(n *Node) string {
	lines := strings.Split(strings.TrimSpace(d.Text(n)), "\n")
	for i := range lines {
		lines[i] = Masked(lines[i])
	}
	return strings.Join(lines, "\n")
}

// Bool returns a boolean.
func (d *Decoder) Bool(n *Node) bool {
	if n == nil {
		return false
	}
	if n.Kind != Bool {
		d.Wrong(n, "the value must be true or false, not "+string(n.Kind), "")
	}
	return n.Text == "true"
}

// Int returns a whole number within bounds.
func (d *Decoder) Int(n *Node, least, most int64) int64 {
	value, err := strconv.ParseInt(n.Text, 10, 64)
	switch {
	case n.Kind != Int || err != nil:
		d.Wrong(n, "the value must be a whole number, not "+Describe(n), "")
	case value < least:
		d.Wrong(n, fmt.Sprintf("%d is below %d", value, least), fmt.Sprintf("use %d to %d", least, most))
	case value > most:
		d.Wrong(n, fmt.Sprintf("%d is above %d", value, most), fmt.Sprintf("use %d to %d", least, most))
	default:
		return value
	}
	return least
}

// Float returns a number within bounds.
func (d *Decoder) Float(n *Node, least, most float64) float64 {
	value, err := strconv.ParseFloat(n.Text, 64)
	switch {
	case n.Kind != Int && n.Kind != Float || err != nil || math.IsNaN(value):
		d.Wrong(n, "the value must be a number, not "+Describe(n), "")
	case value < least || value > most:
		d.Wrong(n, fmt.Sprintf("%v is not from %v to %v", value, least, most), "")
	default:
		return value
	}
	return least
}

// MaxDuration is the longest duration in a scenario.
const MaxDuration = 30 * 24 * time.Hour

// MaxSession is the longest duration in a served scenario, whose time can pass very fast.
const MaxSession = 10 * 365 * 24 * time.Hour

// Duration returns a duration that is not negative.
func (d *Decoder) Duration(n *Node) time.Duration {
	if n == nil {
		return 0
	}
	length, err := time.ParseDuration(n.Text)
	switch {
	case n.Kind == Mapping || n.Kind == Sequence || n.Kind == Null:
		d.Wrong(n, "the value must be a duration, not "+string(n.Kind), "write it like 20s or 1m30s")
	case err != nil && (n.Kind == Int || n.Kind == Float):
		d.Wrong(n, "the duration "+n.Text+" has no unit", fmt.Sprintf("write %ss for seconds, or ms, us, m, h", n.Text))
	case err != nil:
		d.Wrong(n, words.Quoted(n.Text)+" is not a duration", "write it like 20s, 1m30s or 300ms")
	case length < 0:
		d.Wrong(n, "the duration "+length.String()+" is negative", "use a positive duration")
	case d.Session && length > MaxSession:
		d.Wrong(n, "the duration "+length.String()+" is longer than ten years", "")
	case !d.Session && length > MaxDuration:
		d.Wrong(n, "the duration "+length.String()+" is longer than 30 days", "")
	default:
		return length
	}
	return 0
}

// PositiveDuration returns a duration above 0, or 0 if it is invalid.
func (d *Decoder) PositiveDuration(n *Node) time.Duration {
	before := len(d.Problems)
	length := d.Duration(n)
	if length == 0 && len(d.Problems) == before {
		d.Wrong(n, "the duration must be above 0", "")
	}
	return length
}

// Describe describes a node in an error that expects another kind.
func Describe(n *Node) string {
	switch n.Kind {
	case Mapping, Sequence, Null:
		return string(n.Kind)
	}
	if n.Hidden {
		return string(n.Kind)
	}
	written := words.Quoted(cmp.Or(n.Raw, n.Text))
	if n.Kind != String {
		written = strings.Trim(written, `"`)
	}
	if n.Kind == Bool && n.Raw != "" {
		written += ", which kubectl reads as " + n.Text
	}
	return written
}

// LabelCure is the cure for a name that IsName rejects.
const LabelCure = "use lower-case letters, digits and '-', at most 63 characters"

// IsName reports whether a text is a label according to RFC 1123.
func IsName(s string) bool { return len(validation.IsDNS1123Label(s)) == 0 }

// Name returns the name of something that is not an API object. It must be an RFC 1123 label.
func (d *Decoder) Name(n *Node, of string) string {
	name := d.Text(n)
	if !IsName(name) {
		d.Wrong(n, words.Quoted(name)+" is not a valid name for "+of, LabelCure)
		return ""
	}
	return name
}

// Required returns the value of a key, and reports a missing key.
func (d *Decoder) Required(n *Node, of, field, cure string) *Node {
	value := n.Get(field)
	if value == nil {
		d.Wrong(n, of+" has no "+field, cure)
	}
	return value
}

// Quantity returns a quantity above 0, as written.
func (d *Decoder) Quantity(n *Node) string {
	q, err := resource.ParseQuantity(d.Text(n))
	if err != nil || q.Sign() <= 0 {
		d.Wrong(n, words.Quoted(n.Text)+" is not a quantity", "write it as in Kubernetes: 4, 500m, 16Gi")
		return "1"
	}
	return n.Text
}

// IsLabel reports whether Kubernetes accepts the key and the value as a label.
func IsLabel(key, value string) bool {
	return len(validation.IsQualifiedName(key)) == 0 && len(validation.IsValidLabelValue(value)) == 0
}

// Labels returns a mapping of labels.
func (d *Decoder) Labels(n *Node) map[string]string {
	if n.Kind != Mapping {
		d.Wrong(n, "labels must be a mapping, not "+string(n.Kind), "labels: {disk: ssd}")
		return nil
	}
	labels := make(map[string]string, len(n.Keys))
	for i, k := range n.Keys {
		value := d.Text(n.Values[i])
		if !IsLabel(k.Name, value) {
			d.WrongKey(k, words.Quoted(k.Name+"="+value)+" is not a label", "use letters, digits, '-', '_' and '.', at most 63 characters")
		}
		labels[k.Name] = value
	}
	return labels
}

// Bytes returns a number of bytes, written as a Kubernetes quantity: 1Mi, 500k.
func (d *Decoder) Bytes(n *Node) int64 {
	q, err := resource.ParseQuantity(d.Text(n))
	if err != nil || q.Sign() < 0 {
		d.Wrong(n, words.Quoted(n.Text)+" is not a number of bytes", "write it like 125k, 1Mi or "+strconv.Itoa(1<<20))
		return 0
	}
	return q.Value()
}
