package words

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Text controls no terminal, and is as wide as it seems.
func TestPrintable(t *testing.T) {
	for text, shown := range map[string]string{
		"mysql-0": "mysql-0", "a\x1b[m": `a\u001b[m`, "\u202eright": `\u202eright`, "می\u200cخواهم": "می\u200cخواهم", "e\u0301te\u0301": "e\u0301te\u0301",
		"\u2764\ufe0f": "\u2764",
	} {
		require.Equal(t, shown, Printable(text))
	}
}
