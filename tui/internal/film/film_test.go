package film

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/vt"
	"github.com/stretchr/testify/require"
)

func sample() *Film {
	return &Film{Width: 12, Height: 3, Title: `a <b> & "c"`, Frames: []Frame{
		{"\x1b[1;38;2;255;0;0mred\x1b[m and 漢字\n<&>\nlast", time.Second},
		{"\x1b[7mturned\x1b[m\n<&>\nlast", 500 * time.Millisecond},
	}}
}

// The picture is well-formed whatever was on the screen, and lasts as long as the film. A line that did not change appears only once.
func TestSVG(t *testing.T) {
	var b strings.Builder
	require.NoError(t, sample().Write(&b, "x.svg"))
	decoder, text := xml.NewDecoder(strings.NewReader(b.String())), ""
	for {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		if letters, ok := token.(xml.CharData); ok {
			text += string(letters) + "|"
		}
	}
	require.Contains(t, text, "animation:film 1.500s")
	require.Contains(t, text, "66.67%{transform:translateX(-")
	require.Equal(t, 1, strings.Count(text, "<&>"))
	require.Contains(t, text, "|red|")
	require.Contains(t, b.String(), `{fill:#ff0000}`)
}

// A terminal that plays the recording shows each frame at the right time.
func TestCast(t *testing.T) {
	var b strings.Builder
	require.NoError(t, sample().Write(&b, "x.cast"))
	lines := strings.Split(strings.TrimSpace(b.String()), "\n")
	var header struct{ Version, Width, Height int }
	require.NoError(t, json.Unmarshal([]byte(lines[0]), &header))
	require.Equal(t, 2, header.Version)
	terminal, instants := vt.NewEmulator(header.Width, header.Height), []any(nil)
	for _, line := range lines[1:] {
		var event []any
		require.NoError(t, json.Unmarshal([]byte(line), &event))
		instants = append(instants, event[0])
		_, err := terminal.WriteString(event[2].(string))
		require.NoError(t, err)
	}
	require.Equal(t, []any{0.0, 1.0, 1.5}, instants)
	require.Equal(t, "t", terminal.CellAt(0, 0).Content)
	require.Equal(t, " ", terminal.CellAt(8, 0).Content, "what was longer before is gone")
	require.Equal(t, "l", terminal.CellAt(0, 2).Content)
}
