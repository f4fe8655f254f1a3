package paging

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// Read reads a configuration of Alertmanager: an alertmanager.yml, a Secret or ConfigMap that has one, the values of a Helm chart, or
// AlertmanagerConfigs, alone or beside one of these. It ignores other objects. It returns a configuration or problems, never both.
//
// The problems have no excerpts, because any line of the file can hold a secret.
func Read(name string, data []byte) (*Config, source.Problems) {
	f := &finder{}
	for _, doc := range f.documents(name, data) {
		f.search(doc)
	}
	c := &Config{assumed: []string{"Every receiver with an integration works, and no silence is set."}}
	if len(f.Problems) == 0 {
		f.read(name, c)
	}
	if len(f.Problems) == 0 {
		return c, nil
	}
	for i := range f.Problems {
		f.Problems[i].Excerpt = ""
	}
	return nil, f.Problems
}

// finder looks for configurations in a file.
type finder struct {
	source.Decoder
	files     []*source.Node
	resources []*source.Node
	helm      bool
}

func (f *finder) read(name string, c *Config) {
	switch {
	case len(f.files) > 1:
		f.Wrong(f.files[1], "this is a second configuration of Alertmanager; the first is at "+f.files[0].Pos().String(), "keep one of them")
	case len(f.files) == 1 && f.helm:
		c.assumed = append(c.assumed, "The Helm chart adds no routes or inhibitions to its values. Give the output of helm template to be sure.")
		newReader(&f.Decoder, c).readFile(withChartDefaults(f.files[0]))
	case len(f.files) == 1:
		newReader(&f.Decoder, c).readFile(f.files[0])
	case len(f.resources) > 0:
		c.root = defaultRoute()
		c.root.receiver = &receiver{name: "null"}
		c.assumed = append(c.assumed, `Alerts that no AlertmanagerConfig takes go to the operator's default receiver "null".`)
	default:
		f.Report(source.Problem{Pos: source.Pos{File: name}, What: "the file has no configuration of Alertmanager",
			Cure: "give an alertmanager.yml, a Secret or ConfigMap that has one, Helm values with alertmanager.config, or AlertmanagerConfigs"})
	}
	if len(f.Problems) == 0 {
		addResources(&f.Decoder, c, f.resources)
	}
}

func (f *finder) documents(name string, data []byte) []*source.Node {
	text, clean, problem := source.ReadText(name, data, source.MaxBytes)
	if problem != nil {
		f.Report(*problem)
		return nil
	}
	return f.parse(*text, string(clean))
}

func (f *finder) parse(text source.Text, content string) (docs []*source.Node) {
	for _, part := range source.SplitManifest(content) {
		if len(f.Problems) >= source.MaxProblems {
			break
		}
		at := text
		at.Line += part.Line
		if doc := source.ParseManifest(&at, part.Text, f.Report); doc != nil {
			docs = append(docs, doc)
		}
	}
	return docs
}

func (f *finder) search(n *source.Node) {
	switch kind := n.TextAt("kind"); {
	case strings.HasSuffix(kind, "List"):
		for _, item := range n.Get("items").Items() {
			f.search(item)
		}
	case kind == "AlertmanagerConfig":
		f.resources = append(f.resources, n)
	case kind == "Secret" && n.Get("stringData") != nil && f.searchData(n.Get("stringData"), false): // it wins over data
	case kind == "Secret" || kind == "ConfigMap":
		f.searchData(n.Get("data"), kind == "Secret")
	case kind != "":
	case n.Get("route") != nil || n.Get("receivers") != nil:
		f.files = append(f.files, n)
	case n.TextAt("alertmanager", "stringConfig") != "":
		f.embedded("stringConfig", n.Get("alertmanager").Get("stringConfig"))
	case n.Get("alertmanager").Get("config") != nil:
		f.files, f.helm = append(f.files, n.Get("alertmanager").Get("config")), true
	case n.Get("config").Get("route") != nil: // the values of Alertmanager's own chart
		f.files, f.helm = append(f.files, n.Get("config").Without("enabled")), true
	}
}

// searchData looks among the keys of a Secret or ConfigMap, and reports whether one of them is a configuration.
func (f *finder) searchData(data *source.Node, encoded bool) (found bool) {
	if data == nil {
		return false
	}
	for i, k := range data.Keys {
		if !slices.Contains([]string{"alertmanager.yaml", "alertmanager.yml", "alertmanager.yaml.gz"}, k.Name) {
			continue
		}
		if found = true; !encoded {
			f.embedded(k.Name, data.Values[i])
		} else if content, err := decode(data.Values[i].Text, strings.HasSuffix(k.Name, ".gz")); err != nil {
			f.WrongKey(k, "the value of "+k.Name+" cannot be decoded: "+err.Error(), "data takes base64; put plain text under stringData")
		} else {
			f.files = append(f.files, f.documents(k.Pos().File+" ("+k.Name+")", content)...)
		}
	}
	return found
}

// embedded reads a configuration that is the text of a value. Positions count in the file if the text is a block, else in the text.
func (f *finder) embedded(key string, n *source.Node) {
	if n.Style != source.Block {
		f.files = append(f.files, f.documents(n.Pos().File+" ("+key+")", []byte(n.Text))...)
		return
	}
	text := *n.In
	text.Line = n.Pos().Line
	text.Column = source.Indentation(text.Lines, text.Line)
	f.files = append(f.files, f.parse(text, n.Text)...)
}

func decode(text string, compressed bool) ([]byte, error) {
	data, err := base64.StdEncoding.DecodeString(text)
	if err != nil || !compressed {
		return data, err
	}
	unpacked, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	return source.Read(unpacked, source.MaxBytes)
}

// withChartDefaults adds what values of kube-prometheus-stack may leave out: a root route to the receiver "null", which groups by namespace.
func withChartDefaults(n *source.Node) *source.Node {
	if n.Kind != source.Mapping {
		return n
	}
	orElse := func(in *source.Node, key string, value *source.Node) *source.Node {
		if in.Kind != source.Mapping || in.Get(key) != nil {
			return in
		}
		return in.With(source.Key{Name: key, Place: n.Place}, value)
	}
	text := func(s string) *source.Node { return &source.Node{Place: n.Place, Kind: source.String, Text: s} }
	list := func(item *source.Node) *source.Node {
		return &source.Node{Place: n.Place, Kind: source.Sequence, Values: []*source.Node{item}}
	}
	empty := &source.Node{Place: n.Place, Kind: source.Mapping}
	n = orElse(orElse(n, "route", empty), "receivers", list(orElse(empty, "name", text("null"))))
	return n.Replace("route", orElse(orElse(n.Get("route"), "receiver", text("null")), "group_by", list(text("namespace"))))
}
