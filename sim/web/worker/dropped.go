package worker

import (
	"slices"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// droppedFile is a file as bytes, so that one in another encoding, or one that is no text, is read as on the command line.
type droppedFile struct {
	Name  string `json:"name"`
	Data  []byte `json:"data"`
	Found bool   `json:"found"` // in a folder, with which its name begins
}

// Top-level keys that tell other files from manifests.
var (
	objectKeys   = lazy.Regexp(`(?m)^(apiVersion|kind):`)
	scenarioKeys = lazy.Regexp(`(?m)^(for|manifests):`)
	routingKeys  = lazy.Regexp(`(?m)^(route|receivers):`)
)

// has reports whether the user chose the file itself, and it has some keys instead of objects.
func (f *droppedFile) has(keys *lazy.Pattern) bool {
	text := source.ToUTF8(f.Data)
	return !f.Found && keys.Match(text) && !objectKeys.Match(text)
}

// droppedScenario returns the name of the first scenario among files, or "".
func droppedScenario(o struct{ Files []droppedFile }, _ func(any)) (string, error) {
	if at := slices.IndexFunc(o.Files, func(f droppedFile) bool { return f.has(scenarioKeys) }); at >= 0 {
		return o.Files[at].Name, nil
	}
	return "", nil
}
