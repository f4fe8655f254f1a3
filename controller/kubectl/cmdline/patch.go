package cmdline

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"statefulsim/controller/words"
)

// Patch is `patch KIND NAME -p PATCH [--type=…]`.
type Patch struct {
	Objects
	Type     string // "strategic", "merge" or "json"
	Resize   bool   // it patches the subresource resize of pods
	Status   bool   // it patches the subresource status of custom resources
	Document []byte // JSON, on one line
}

func (Patch) command() {}

var patchFlags = flags{"namespace": value, "patch": value, "subresource": value, "type": value}

var patchTypes = []string{"strategic", "merge", "json"}

// parsePatch parses `patch`. The patch is JSON or YAML.
// Source: k8s.io/kubectl pkg/cmd/patch/patch.go.
func parsePatch(args input) (Command, error) {
	c, err := cutFlags(args, patchFlags)
	if err != nil {
		return nil, err
	}
	p := Patch{Type: "strategic"}
	if err := p.read(c); err != nil {
		return nil, ofSyntax(err)
	}
	if p.Objects, err = c.objects(c.args); err != nil {
		return nil, err
	}
	if c.has("subresource") {
		p.Status = c.text("subresource") == "status" && p.allCustom()
		if p.Resize = c.text("subresource") == "resize"; !p.Resize && !p.Status {
			return nil, wrongf("only --subresource=resize for pods and --subresource=status for custom resources are "+
				"simulated", "the subresource %s cannot be patched", words.Quoted(c.text("subresource")))
		}
	}
	return p, nil
}

// read reads the type and the document.
func (p *Patch) read(c line) error {
	if c.has("type") {
		p.Type = c.text("type")
	}
	if !slices.Contains(patchTypes, p.Type) {
		return wrongf(words.Suggest(p.Type, patchTypes), "unknown patch type %s", words.Quoted(p.Type))
	}
	begins, example := "{", `-p '{"spec": {"replicas": 5}}'`
	if p.Type == "json" {
		begins, example = "[", `-p '[{"op": "replace", "path": "/spec/replicas", "value": 5}]'`
	}
	document, err := asJSON([]byte(c.text("patch")))
	var line bytes.Buffer
	if err != nil || json.Compact(&line, document) != nil || !bytes.HasPrefix(line.Bytes(), []byte(begins)) {
		return wrongf(example, "a %s patch must be one JSON or YAML document that begins with %s, after -p", p.Type, begins)
	}
	p.Document = line.Bytes()
	return p.operations()
}

// asJSON returns a document as JSON, with the library of kubectl. That limits aliases.
// Source: k8s.io/apimachinery pkg/util/yaml/decoder.go:ToJSON.
func asJSON(document []byte) ([]byte, error) {
	if !json.Valid(document) {
		var err error
		if document, err = yaml.YAMLToJSON(document); err != nil {
			return nil, err
		}
	}
	const deepest = 100 // as in a manifest
	tokens, depth := json.NewDecoder(bytes.NewReader(document)), 0
	for token, err := tokens.Token(); err == nil; token, err = tokens.Token() {
		switch token {
		case json.Delim('{'), json.Delim('['):
			if depth++; depth > deepest {
				return nil, errors.New("it is nested too deeply")
			}
		case json.Delim('}'), json.Delim(']'):
			depth--
		}
	}
	return document, nil
}

// operations checks the operations of a JSON patch.
// Source: RFC 6902.
func (p Patch) operations() error {
	if p.Type != "json" {
		return nil
	}
	var all []struct{ Op, Path, From string }
	if err := json.Unmarshal(p.Document, &all); err != nil {
		return wrongf(`[{"op": "replace", "path": "/spec/replicas", "value": 5}]`, "error decoding patch: %v", err)
	}
	known := []string{"add", "remove", "replace", "test", "move", "copy"}
	for _, o := range all {
		switch {
		case !slices.Contains(known, o.Op):
			return wrongf(words.Suggest(o.Op, known), "unknown JSON patch operation %s", words.Quoted(o.Op))
		case !strings.HasPrefix(o.Path, "/"), (o.Op == "move" || o.Op == "copy") && !strings.HasPrefix(o.From, "/"):
			return wrongf("/spec/replicas", "the path of a JSON patch must begin with /")
		}
	}
	return nil
}
