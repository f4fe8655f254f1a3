package lang_test

import (
	"encoding/binary"
	"strings"
	"testing"
	"testing/fstest"
	"unicode/utf16"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
)

const saved = `apiVersion: v1
kind: ConfigMap
metadata:
  name: größe
  annotations: {size: "5 cm"}
data:
  script: |
    echo one two
  mode: "0644"
`

func inUTF16(order binary.AppendByteOrder, text string) string {
	var out []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		out = order.AppendUint16(out, unit)
	}
	return string(out)
}

// TestAsEditorsSave reads one file in the encodings that editors, shells and web pages produce.
func TestAsEditorsSave(t *testing.T) {
	want := parseWith(t, saved).Objects[0].Object
	for name, text := range map[string]string{
		"byte-order mark":      "\ufeff" + saved,
		"UTF-16, little":       inUTF16(binary.LittleEndian, "\ufeff"+saved),
		"UTF-16, big":          inUTF16(binary.BigEndian, "\ufeff"+saved),
		"UTF-16, no mark":      inUTF16(binary.LittleEndian, saved),
		"Windows line ends":    strings.ReplaceAll(saved, "\n", "\r\n"),
		"old Mac line ends":    strings.ReplaceAll(saved, "\n", "\r"),
		"code fence":           "```yaml\n" + saved + "```\n",
		"no-break indentation": strings.ReplaceAll(saved, "\n  ", "\n\u00a0\u00a0"),
		"no-break after keys":  strings.NewReplacer("name: ", "name:\u00a0", "kind: ", "kind:\u00a0", "{size: ", "{size:\u00a0").Replace(saved),
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, want, parseWith(t, text).Objects[0].Object) })
	}
}

func TestNoBreakSpacesThatAreMeant(t *testing.T) {
	s := parseWith(t, strings.NewReplacer("5 cm", "5\u00a0cm", "one two", "one\u00a0two", "kind: ", "kind:\u00a0").Replace(saved))
	m := s.Objects[0].Object.(*corev1.ConfigMap)
	require.Equal(t, "echo one\u00a0two\n", m.Data["script"])
	require.Len(t, s.Warnings, 1)
	require.Contains(t, s.Warnings[0].String(), "m.yaml:2:1: the line has a no-break space where YAML needs a space")
}

func TestChineseCodePage(t *testing.T) {
	_, err := scenarios.Parse("s.yaml", []byte("for: 1m\ntitle: \xca\xfd\xbe\xdd\xbf\xe2\n"), fstest.MapFS{})
	require.ErrorContains(t, err, "iconv -f GB18030 -t UTF-8 s.yaml")
}

func TestOldCodePage(t *testing.T) {
	_, err := scenarios.Parse("s.yaml", []byte("for: 1m\nmanifests: [m.yaml]\n"), fstest.MapFS{"m.yaml": &fstest.MapFile{Data: []byte("a: 1\n# Gr\xf6\xdfe\n")}})
	require.ErrorContains(t, err, "m.yaml:2:5: the file is not UTF-8 text: it has the byte 0xF6")
}
