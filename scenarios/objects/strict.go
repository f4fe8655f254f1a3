package objects

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// checker compares a document with the Go type that it will be decoded into, and reports the differences. Decoders would stop at the first
// one, and do not report its position.
type checker struct {
	of       string // what the document is, for messages
	report   func(source.Problem)
	mistakes int

	directives bool // allow fields that begin with $, which are merge directives

	within []level // the objects around the one that is checked, the outermost first
}

// level is an object with fields, and its path.
type level struct {
	Type reflect.Type // not embedded: its MethodByName would make the linker keep every method of the program
	path string
}

var unmarshaler = reflect.TypeFor[json.Unmarshaler]()

func (c *checker) add(p source.Problem) {
	c.mistakes++
	c.report(p)
}

func (c *checker) hasEnough() bool { return c.mistakes >= source.MaxProblems }

func (c *checker) wrong(n *source.Node, what string, cure words.Cure) {
	c.add(n.Problem(what, cure))
}

// check reports where n does not match t. path is the path of the field, for messages.
func (c *checker) check(n *source.Node, t reflect.Type, path string) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if n.Kind == source.Null || c.hasEnough() {
		return
	}
	if reflect.PointerTo(t).Implements(unmarshaler) {
		c.leaf(n, t, path)
		return
	}
	switch t.Kind() {
	case reflect.Struct:
		c.object(n, t, path)
	case reflect.Interface: // any value fits
	case reflect.Map:
		c.mapping(n, t, path)
	case reflect.Slice:
		c.list(n, t, path)
	default:
		c.scalar(n, t, path)
	}
}

func (c *checker) mapping(n *source.Node, t reflect.Type, path string) {
	if !c.is(n, path, source.Mapping) {
		return
	}
	for i, k := range n.Keys {
		c.check(n.Values[i], t.Elem(), path+"["+k.Name+"]")
	}
}

// list checks the items of a list. Bytes are not a list but a text.
func (c *checker) list(n *source.Node, t reflect.Type, path string) {
	if t.Elem().Kind() == reflect.Uint8 {
		c.leaf(n, t, path)
		return
	}
	if !c.is(n, path, source.Sequence) {
		return
	}
	for i, item := range n.Values {
		c.check(item, t.Elem(), fmt.Sprintf("%s[%d]", path, i))
	}
}

func (c *checker) scalar(n *source.Node, t reflect.Type, path string) {
	switch t.Kind() {
	case reflect.String:
		c.is(n, path, source.String)
	case reflect.Bool:
		c.is(n, path, source.Bool)
	case reflect.Float32, reflect.Float64:
		c.is(n, path, source.Float, source.Int)
	default:
		if c.is(n, path, source.Int) && json.Unmarshal([]byte(n.Text), reflect.New(t).Interface()) != nil {
			c.wrong(n, path+" cannot be "+n.Text, fmt.Sprintf("use a number of %d bits", t.Bits()))
		}
	}
}

// is reports a value that is of none of the kinds.
func (c *checker) is(n *source.Node, path string, kinds ...source.Kind) bool {
	for _, k := range kinds {
		if n.Kind == k {
			return true
		}
	}
	cure := ""
	if kinds[0] == source.String && n.Kind != source.Mapping && n.Kind != source.Sequence {
		if cure = "put it in quotes"; !n.Hidden {
			cure += ": " + words.Quoted(cmp.Or(n.Raw, n.Text))
		}
	}
	if kinds[0] != source.String && source.OnlyVariable.MatchString(n.Text) {
		cure = "variables are not replaced here: use the output of envsubst, or of the tool that defines the variable"
	}
	if _, err := strconv.ParseInt(n.Text, 10, 64); err == nil && kinds[0] == source.Int && n.Kind == source.String {
		cure = "write it without quotes"
	}
	c.wrong(n, path+" must be "+string(kinds[0])+", not "+source.Describe(n), cure)
	return false
}

// leaf checks a value whose type has its own decoder.
func (c *checker) leaf(n *source.Node, t reflect.Type, path string) {
	if err := json.Unmarshal(n.AppendJSON(nil), reflect.New(t).Interface()); err != nil {
		if t.Kind() == reflect.Slice { // bytes are written so
			c.wrong(n, path+" is not base64", "write it in base64; in a Secret it may stand as it is under stringData")
		} else {
			c.wrong(n, path+" cannot be "+source.Describe(n), err.Error())
		}
	}
}

func (c *checker) object(n *source.Node, t reflect.Type, path string) {
	if !c.is(n, path, source.Mapping) {
		return
	}
	fields := map[string]reflect.Type{}
	var names []string
	jsonFields(t, func(name string, typ reflect.Type) {
		fields[name] = typ
		names = append(names, name)
	})
	c.within = append(c.within, level{t, path})
	defer func() { c.within = c.within[:len(c.within)-1] }()
	for i, k := range n.Keys {
		if c.hasEnough() {
			break
		}
		typ, known := fields[k.Name]
		if !known && c.directives && isDirective(k.Name) {
			continue
		}
		if !known {
			var cure words.Cure = c.home(k.Name)
			if cure == "" {
				cure = likeSuffix(k.Name, names)
			}
			c.add(k.Problem(cmp.Or(path, c.of)+" has no field "+words.Quoted(k.Name), cure))
			continue
		}
		c.check(n.Values[i], typ, strings.TrimPrefix(path+"."+k.Name, "."))
	}
}

// isDirective reports whether a key is a directive of a strategic merge patch.
func isDirective(name string) bool {
	word, _, _ := strings.Cut(name, "/")
	return slices.Contains([]string{"$patch", "$retainKeys", "$deleteFromPrimitiveList", "$setElementOrder"}, word)
}

// home says where a field belongs that stands in the wrong object: in one around it, in the pods of a workload, or in a container of a pod; "" if
// it is in none of them.
func (c *checker) home(field string) string {
	for _, around := range slices.Backward(c.within[:len(c.within)-1]) {
		if around.path != "" && hasField(around.Type, field) {
			return "it belongs to " + around.path
		}
	}
	pod, container := reflect.TypeFor[corev1.PodSpec](), reflect.TypeFor[corev1.Container]()
	switch t := c.within[len(c.within)-1].Type; {
	case t == pod && hasField(container, field):
		return "it belongs to a container: containers[0]." + field
	case t == reflect.TypeFor[corev1.PodSecurityContext]() && hasField(reflect.TypeFor[corev1.SecurityContext](), field):
		return "it belongs to the securityContext of a container: containers[0].securityContext." + field
	case hasField(t, "template") && hasField(pod, field):
		return "it belongs to the pods: template.spec." + field
	}
	return ""
}

func hasField(t reflect.Type, field string) (has bool) {
	jsonFields(t, func(name string, _ reflect.Type) { has = has || name == field })
	return has
}

// likeSuffix suggests updateStrategy for strategy, and the other way round, and else what words.Suggest does.
func likeSuffix(name string, known []string) words.Cure {
	for _, k := range known {
		long, short := strings.ToLower(k), strings.ToLower(name)
		if len(long) < len(short) {
			long, short = short, long
		}
		if len(short) >= len("strategy") && strings.HasSuffix(long, short) {
			return words.Typo{Typed: name, Meant: k}
		}
	}
	return words.Suggest(name, known)
}

// jsonFields calls add for each JSON field of a struct, including those of embedded structs.
func jsonFields(t reflect.Type, add func(name string, typ reflect.Type)) {
	for i := range t.NumField() {
		f := t.Field(i)
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case name == "-":
		case name == "" && (f.Anonymous || strings.Contains(options, "inline")):
			embedded := f.Type
			if embedded.Kind() == reflect.Pointer {
				embedded = embedded.Elem()
			}
			jsonFields(embedded, add)
		case name != "":
			add(name, f.Type)
		}
	}
}

// PatchProblem checks a merge patch for an object of this kind. problem is "" if it is valid.
func PatchProblem(merge []byte, kind string) (problem string, cure words.Cure) {
	if known, _ := kinds.Named(kind); known.InManifests() {
		return patchProblemOf(merge, known.New())
	}
	return "", ""
}

func patchProblemOf(merge []byte, of lang.Object) (problem string, cure words.Cure) {
	var problems source.Problems
	report := func(p source.Problem) { problems = append(problems, p) }
	t := source.NewText("patch", merge)
	for _, doc := range source.ParseDocuments(t, string(merge), report) {
		c := &checker{of: "the patched object", report: report, directives: true}
		c.check(doc, reflect.TypeOf(of), "")
	}
	if len(problems) == 0 {
		return "", ""
	}
	return problems[0].What, problems[0].Remedy()
}
