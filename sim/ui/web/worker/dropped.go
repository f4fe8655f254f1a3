package worker

import (
	"bytes"
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
	"statefulsim/controller/slim"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/source"
	"statefulsim/sim/ui/inputs/kind"
)

// droppedFile is a file as bytes, so that one in another encoding, or one that is no text, is read as on the command line.
type droppedFile struct {
	Name  string `json:"name"`
	Data  []byte `json:"data"`
	Found bool   `json:"found"` // in a folder, with which its name begins
}

// decodedText returns the text of a file for an editor.
func decodedText(f droppedFile, _ func(any)) (string, error) {
	if _, _, problem := source.ReadText(f.Name, f.Data, source.MaxManifestBytes); problem != nil {
		return "", source.Problems{*problem}
	}
	return string(source.ToUTF8(f.Data)), nil
}

// routingKeys are the top-level keys of Alertmanager's configuration.
var routingKeys = lazy.Regexp(`(?m)^(route|receivers):`)

// has reports whether the user chose the file itself, and it has some keys instead of objects.
func (f *droppedFile) has(keys *lazy.Pattern) bool {
	return !f.Found && keys.Match(source.ToUTF8(f.Data)) && kind.OfText(f.Data) != kind.Manifests
}

// isScenario reports whether the user chose the file itself, and it is a scenario.
func isScenario(f droppedFile) bool { return !f.Found && kind.OfText(f.Data) == kind.Scenario }

// droppedScenario returns the name of the first scenario among files, or "".
func droppedScenario(o struct{ Files []droppedFile }, _ func(any)) (string, error) {
	if at := slices.IndexFunc(o.Files, isScenario); at >= 0 {
		return o.Files[at].Name, nil
	}
	return "", nil
}

// droppedCopy is a scenario that begins from a real cluster.
type droppedCopy struct {
	Main string `json:"main"` // "" if the files are no cluster
	Text string `json:"text"`
}

// droppedCluster returns a scenario for files that are a snapshot or a dump: they have nodes and pods, which manifests do not. The scenario holds
// the cluster with stand-ins for its secrets, so the page keeps none of them.
func droppedCluster(o struct{ Files []droppedFile }, _ func(any)) (*droppedCopy, error) {
	if slim.Build {
		panic(slim.Leave())
	}
	none := &droppedCopy{}
	if len(o.Files) == 0 {
		return none, nil
	}
	name, _, _ := strings.Cut(o.Files[0].Name, "/")
	r := dumpfile.Reader{Name: name}
	for _, f := range o.Files {
		// The check says better what is wrong with a text, but it knows no archives.
		if err := r.File(f.Name, bytes.NewReader(f.Data)); err != nil && bytes.HasPrefix(f.Data, []byte("\x1f\x8b")) {
			return nil, err
		}
	}
	if !r.Has(kinds.Node) || !r.Has(kinds.Pod) {
		return none, nil
	}
	d, err := r.Dump()
	if err != nil {
		return nil, err
	}
	found := &droppedCopy{Main: dumpfile.Stem(name) + "-copy.yaml"}
	why := "This is a copy of your cluster. Choose a pod or a node to cause a fault, or add steps to the scenario."
	for _, p := range dumpfile.Warnings(d) {
		why += " Warning: " + p.What + "."
		if p.Cure != "" {
			why += " Fix: " + p.Cure + "."
		}
	}
	var text source.Printer
	text.Text("title", "A copy of "+name)
	text.Text("why", why)
	text.Key("for", "15m")
	found.Text = text.String() + "from: " + dumpfile.Pack(d) + "\n"
	return found, nil
}
