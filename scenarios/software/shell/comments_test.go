package shell

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// What only looks like a comment stays.
func TestUncommented(t *testing.T) {
	for script, is := range map[string]string{
		"#!/bin/sh\n# no envsubst\nrun '# a' \"#b\" c#d $# # the end\nrun # again": "#!/bin/sh\n\nrun '# a' \"#b\" c#d $# \nrun ",
		"cat <<EOF > /a\n# kept\nEOF\nif a; then # why\n\t# and how\n\tb\nfi":      "cat <<EOF > /a\n# kept\nEOF\nif a; then \n\t\n\tb\nfi",
		"é=$(one # 1\n) # 2":  "é=$(one \n) ",
		"if # without an end": "if # without an end",
	} {
		require.Equal(t, is, Uncommented(script), script)
	}
}

// Only a condition counts whose error lets a script go on that was to fail.
func TestUnclosed(t *testing.T) {
	for script, word := range map[string]string{
		`if [ "$a" != "PONG"]; then echo "$a"; exit 1; fi`:               `"PONG"]`,
		`if [ "$a" != "X" ] && [ "$a" != "PONG"]; then exit 1; fi`:       `"PONG"]`,
		`if [ "$a" != "X"] || [ "$a" != "PONG" ]; then exit 1; fi`:       "",
		`if ! [ "$a" = "PONG"]; then exit 1; fi`:                         "",
		`if [ "$a" = "PONG"]; then exit 0; fi; exit 1`:                   "",
		`if [ "$a" != "PONG" ]; then exit 1; fi; [ "$a" != X] && exit 1`: "",
		`if [[ "$a" != "PONG" ]]; then exit 1; fi`:                       "",
	} {
		require.Equal(t, word, Unclosed(script), script)
	}
}
