package tui

import (
	"bytes"
	"encoding/xml"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/tui/internal/film"
)

// TestReadmeFilm plays the session that the README shows. Only -update writes the picture, so that a small change to
// the screen does not rewrite a large file.
func TestReadmeFilm(t *testing.T) {
	const file, width, height = "../docs/sandbox.svg", 100, 26
	s := opened(t, continuing(t, atChooser()), width, height)
	s.press("enter")
	r := &recorder{s.model, &film.Film{Width: width, Height: height, Title: "A session in the sandbox of sim tui"}}
	enter := func(line string) {
		for _, word := range strings.SplitAfter(line, " ") {
			s.typed(word)
			r.show(second / 4)
		}
		r.show(second / 2)
		s.press("enter")
	}
	var awaited []string
	waitFor := func(text string, step time.Duration) {
		for i := 0; i < 40 && !strings.Contains(s.screen(), text); i++ {
			r.show(second / 3)
			s.do(s.advance(step))
		}
		s.sees(text)
		r.show(5 * second / 2)
		awaited = append(awaited, text)
	}

	r.show(2 * second)
	enter(":get pods -o wide")
	waitFor("RESTARTS", second)
	s.press("esc")
	enter(":scale sts kv --replicas=5")
	waitFor("now runs 5 pods", 3*second)
	enter(":crash the node of kv-0")
	waitFor("succeed again", second/2)
	s.press("1")
	waitFor("no power", second)

	if update() {
		var picture bytes.Buffer
		require.NoError(t, r.film.SVG(&picture))
		require.NoError(t, os.WriteFile(file, picture.Bytes(), 0o644))
	}
	picture, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, xml.Unmarshal(picture, new(struct{})))
	require.Less(t, len(picture), 300_000)
	for _, text := range awaited {
		require.True(t, bytes.Contains(picture, []byte(text)), "%s lacks %q: run the test with -update", file, text)
	}
}
