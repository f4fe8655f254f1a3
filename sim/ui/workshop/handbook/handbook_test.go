package handbook

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/ui/workshop"
)

func TestMain(m *testing.M) { enginetest.Main(m) }

// sample is a handbook with one lesson, whose texts are changed by pairs of old and new.
func sample(t *testing.T, language string, changes ...string) []File {
	s, err := scenarios.Parse("sample.yaml", []byte(strings.NewReplacer(changes...).Replace(workshop.NewLesson)), nil)
	require.NoError(t, err)
	h := Handbook{Language: language, Seed: 1, Chapters: []Chapter{{Lessons: []Lesson{{Name: "sample", Command: "sim learn sample.yaml", Run: s}}}}}
	h.Start = 9*60 + 30
	h.Sketch = func(*sim.Recording) Sketch {
		return func(time.Duration, int, int) []string { return []string{"\x1b[1m● <db-0> 主库"} }
	}
	files, err := h.Files(t.Context(), func(int, int) {})
	require.NoError(t, err)
	return files
}

// The same lesson gives the same bytes, and each file is known as part of a handbook.
func TestFiles(t *testing.T) {
	for _, language := range lang.Languages {
		files := sample(t, language)
		require.Equal(t, files, sample(t, language))
		require.Len(t, files, 8, "a question, four captions, a rule, the deck and the page")
		for _, f := range files {
			require.True(t, IsFile(f.Content[:MarkLength]), f.Name)
		}
	}
}

// The page has what a teacher needs, with the figures of the run.
func TestPage(t *testing.T) {
	files := sample(t, "en")
	page, _, _ := strings.Cut(string(files[len(files)-1].Content), "<script")
	for _, part := range []string{
		"2  About a minute", "<li>About a minute</li>", "The database does start in seconds", "initialDelaySeconds: 0", "The first probe still comes after a minute.",
		"the shop waits less than 30 seconds: shop had no successful request", "Which of your programs have a fixed delay?", "09:40",
	} {
		require.Contains(t, page, part)
	}
	require.NotContains(t, page, "{client", "a figure was not filled in")
}

// Texts of lessons stay text, and slides are well-formed XML that loads nothing.
func TestTextsStayText(t *testing.T) {
	const attack = `<script>alert("1")</script>`
	for _, f := range sample(t, "en", "A database starts again", attack, "The pod is deleted.", `'<image href="https://example.com/x"/>'`) {
		require.NotContains(t, string(f.Content), "<script>alert")
		require.NotContains(t, string(f.Content), "<image")
		if !strings.HasSuffix(f.Name, ".svg") {
			continue
		}
		require.NotContains(t, string(f.Content), "<script")
		decoder := xml.NewDecoder(bytes.NewReader(f.Content))
		for {
			_, err := decoder.Token()
			if errors.Is(err, io.EOF) {
				break
			}
			require.NoError(t, err, f.Name)
		}
	}
}

// Every phrase that is used exists, in each language.
func TestPhrases(t *testing.T) {
	for name, text := range phrases {
		require.Empty(t, text.Lacks(), name)
	}
	page, err := parts.ReadFile("parts/handbook.html")
	require.NoError(t, err)
	for _, used := range regexp.MustCompile(`\(?t "(\w+)"`).FindAllStringSubmatch(string(page), -1) {
		require.Contains(t, phrases, used[1])
	}
}

func TestLongTextsStayOnTheirSlide(t *testing.T) {
	for _, text := range []string{"a database and its disk ", "数据库跑在节点上，磁盘也在。"} {
		var s sheet
		s.paragraph(strings.Repeat(text, 30), 60, 400, "")
		require.LessOrEqual(t, s.y, 400+margin/3)
		require.Greater(t, strings.Count(s.String(), "<text"), 5)
		require.NotRegexp(t, ">[，。]", s.String())
	}
}

// People work for about ninety minutes at most without a break, and a long course is divided into afternoons and has a short version.
func TestPlan(t *testing.T) {
	h := Handbook{Language: "en"}
	for range 5 {
		c := Chapter{Title: lang.Text{"": "chapter"}}
		for range 4 {
			c.Lessons = append(c.Lessons, Lesson{Run: &scenarios.Scenario{Lesson: &lang.Lesson{Minutes: 20, Title: lang.Text{"": "lesson"}}}})
		}
		h.Chapters = append(h.Chapters, c)
	}
	p := h.plans()
	require.Equal(t, part{"chapter", 4, 120}, p.Alone[0])
	require.Len(t, p.Whole, 3, "ten hours")
	require.Equal(t, row{From: "01:10", What: "Break", Break: true}, p.Whole[0][3])
	require.Len(t, p.Short, 9, "five lessons, a break, and what is around them")
}
