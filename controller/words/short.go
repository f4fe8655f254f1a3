package words

import (
	"strings"

	"statefulsim/controller/lazy"
)

// generated matches a UID, which also ends the name of a provisioned volume, or a long hash, as in the name of a VolumeAttachment.
const generated = `([0-9a-f]{8})(?:(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{24,})`

var (
	generatedAside = lazy.Regexp(` ?\((?:UID )?` + generated + `\)`)
	generatedName  = lazy.Regexp(`\b` + generated + `\b`)
)

// Short cuts the identifiers in a sentence to what a person would say: it drops a UID in parentheses and keeps the first group of any other,
// as in pvc-1edce51d. From a kubectl command on, the text stays whole, because somebody may paste it.
func Short(text string) string {
	command := ""
	if at := strings.Index(text, "kubectl "); at >= 0 {
		text, command = text[:at], text[at:]
	}
	return generatedName.ReplaceAllString(generatedAside.ReplaceAllString(text, ""), "$1") + command
}
