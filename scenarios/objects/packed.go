package objects

import (
	"bytes"
	"encoding/json"
	"fmt"
	"unicode/utf8"

	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// packed is a file of a Given for another process. It has only the objects that matter there, which makes a dump of a cluster small.
type packed struct {
	Name    string
	Objects []json.RawMessage
}

// notASCII matches characters that JSON allows unescaped, but YAML only in part.
var notASCII = lazy.Regexp(`[\x7f-\x{ffff}]`)

// Pack returns the manifests in a form that another process can Unpack. Their problems are not reported again there.
func (g *Given) Pack() ([]byte, error) {
	files := make([]packed, len(g.Files))
	for i := range g.Files {
		f := &g.Files[i]
		files[i].Name = f.Name
		g.objects(&Reader{}, f)
		for _, n := range redacted(g.Secrets(), g.read[f.Name].created(f.Found)) {
			if matters(n) {
				files[i].Objects = append(files[i].Objects, n.AppendJSON(nil))
			}
		}
	}
	data, err := json.Marshal(files)
	if !bytes.ContainsFunc(data, func(r rune) bool { return r >= 0x7f }) {
		return data, err // and not a copy of it
	}
	return notASCII.ReplaceAllFunc(data, func(char []byte) []byte {
		r, _ := utf8.DecodeRune(char)
		return fmt.Appendf(nil, `\u%04x`, r)
	}), err
}

// matters reports whether an object may say something about what runs. Kinds that are not simulated may, but for definitions.
func matters(n *source.Node) bool {
	kind, registered := kinds.For(n.TextAt("apiVersion"), n.TextAt("kind"))
	return n.TextAt("kind") != "CustomResourceDefinition" && !isPastEvent(n) && !isControlled(n) && (!registered || kind.InManifests())
}

// Unpack returns manifests that another process packed.
func Unpack(data []byte) (*Given, error) {
	if len(data) > source.LargeText {
		source.OnLargeInput()
	}
	var files []packed
	if err := json.Unmarshal(data, &files); err != nil {
		return nil, err
	}
	g := &Given{read: map[string]*reading{}}
	for _, f := range files {
		is, text := &reading{}, source.NewText(f.Name, nil)
		for _, object := range f.Objects {
			if n := source.ParseManifest(text, string(object), func(p source.Problem) { is.problems = append(is.problems, p) }); n != nil {
				is.objects = append(is.objects, n)
			}
		}
		g.Files, g.read[f.Name] = append(g.Files, GivenFile{Name: f.Name}), is
	}
	return g, nil
}
