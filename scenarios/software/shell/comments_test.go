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
