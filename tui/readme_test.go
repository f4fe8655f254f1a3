package tui

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/narration"
	"statefulsim/sim/story"
)

// The picture at the top of the README is drawn from the run that the README starts with: one slide for each moment, and then the outcome.
func TestReadmePicture(t *testing.T) {
	s := indexStory(recorded("primary-crash"))
	slides := []slide{{s.told.Start(), narration.Plain, "3 Raft peers. A client writes to the primary.", 3 * second}}
	for next, ok := s.told.Next(s.told.Start(), false); ok; next, ok = s.told.Next(next.At, false) {
		var texts []string
		for _, m := range s.told.Current(next.At) {
			texts = append(texts, m.Text)
		}
		slides = append(slides, slide{next.At, next.Tone, strings.Join(texts, " "), reading(s.told.Current(next.At))})
	}
	slides = append(slides, slide{s.end(), s.told.Outcome.Tone, s.told.Outcome.Headline, 6 * second})
	picture := slideShow(t, s, slides)
	require.NoError(t, xml.Unmarshal([]byte(picture), new(struct{})))
	require.Less(t, len(picture), 30_000)
	require.Contains(t, slides[len(slides)-1].text, words.Span(s.Rec.Failovers[0].Recovery))
	golden(t, "../docs/failover.svg", picture)
}

// slide is an instant with its caption.
type slide struct {
	at   time.Duration
	tone narration.Tone
	text string
	stay time.Duration
}

// The picture has its own dark background, so it looks the same on a light page and on a dark one.
const (
	pictureWidth, pictureHeight = 640, 220
	ink, card                   = "#e6e8eb", "#16181d"
)

var toneColours = map[narration.Tone]string{narration.Plain: ink, narration.Good: green.dark, narration.Warn: orange.dark, narration.Bad: red.dark}

// slideShow lays the slides side by side and moves them past the window, which needs no script. Without motion it shows the last one.
func slideShow(t *testing.T, s *indexedStory, slides []slide) string {
	var length, at time.Duration
	for _, one := range slides {
		length += one.stay
	}
	var steps, all strings.Builder
	for i, one := range slides {
		x := (i - len(slides) + 1) * pictureWidth
		fmt.Fprintf(&steps, "%.4g%%{transform:translateX(%dpx)}", 100*at.Seconds()/length.Seconds(), -x)
		fmt.Fprintf(&all, "<g transform=\"translate(%d)\">%s%s</g>\n", x, drawnCluster(t, s, one.at), drawnCaption(t, one))
		at += one.stay
	}
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d" role="img" aria-label="%s" fill="%s">
<style>text{font:13px system-ui,-apple-system,"Segoe UI",Helvetica,Arial,sans-serif;text-anchor:middle}.b{font-size:16px;font-weight:600}.f{fill:#9aa0a8}
#s{animation:s %.1fs steps(1,end) infinite}@keyframes s{%s}@media(prefers-reduced-motion:reduce){#s{animation:none}}</style>
<rect x=".5" y=".5" width="639" height="219" rx="10" fill="%s" stroke="#3d444d"/>
<g id="s">
%s</g></svg>
`, pictureWidth, pictureHeight, html.EscapeString(s.Rec.Scenario.Title+". "+s.told.Outcome.Headline), ink, length.Seconds(), &steps, card, &all)
}

// drawnCluster draws the nodes with their pods, and the first client with a line to the pod that its Service reaches.
func drawnCluster(t *testing.T, s *indexedStory, at time.Duration) string {
	var b strings.Builder
	scene, client, colour := s.At(at), "writes succeed", green.dark
	if failing(s, at) {
		client, colour = "writes fail", red.dark
	}
	fmt.Fprintf(&b, `<text x="52" y="27" class="f">%s</text><rect x="235" y="10" width="170" height="25" rx="12.5" fill="none" stroke="%s"/><text x="320" y="27" fill="%[2]s">client: %s</text>`,
		words.Clock(at, s.Rec.Virtual), colour, client)
	x := 116
	for p := range scene.Pods() {
		if slices.Contains(p.Services, s.Rec.Scenario.Clients[0].Service) {
			fmt.Fprintf(&b, `<path d="M320 35V45H%dV60m-5-6l5 6l5-6" fill="none" stroke="%s" stroke-width="2"/>`, x, colour)
		}
		b.WriteString(drawnPod(p, p.Name == scene.Groups[0].Leader, x))
		x += 204
	}
	require.Equal(t, 116+3*204, x, "there is room for three nodes with one pod each")
	return b.String()
}

// failing reports whether no write can succeed at an instant, because a failover is under way.
func failing(s *indexedStory, at time.Duration) bool {
	return slices.ContainsFunc(s.Rec.Failovers, func(f sim.Failover) bool { return f.At <= at && (!f.Recovered || at < f.At+f.Recovery) })
}

func drawnPod(p *story.Pod, leads bool, x int) string {
	fact := p.Truth.Is
	colour, mark, state := green.dark, sign(p.State), cmp.Or(podTrouble(p).String(), p.Role)
	switch {
	case !p.Ready:
		colour = orange.dark
	case fact != "":
		colour, state = red.dark, fact
	case leads: // even before its label says so
		colour, mark, state = blue.dark, sign(story.Primary), "primary"
	}
	return fmt.Sprintf(`<rect x="%d" y="62" width="192" height="84" rx="8" fill="%s" fill-opacity=".12" stroke="%[2]s"/><text x="%d" y="82" class="f">%s</text>`+
		`<text x="%[3]d" y="109" class="b" fill="%[2]s">%[5]s %s</text><text x="%[3]d" y="131" fill="%[2]s">%[7]s</text>`, x-96, colour, x, p.Node, mark, p.Name, state)
}

func drawnCaption(t *testing.T, one slide) string {
	rows := wrap(piece{}, style{}, one.text, 64)
	require.LessOrEqual(t, len(rows), 2, "the caption is too long: %s", one.text)
	var b strings.Builder
	for i, r := range rows {
		fmt.Fprintf(&b, `<text x="320" y="%d" class="b" fill="%s">%s</text>`, 199-11*len(rows)+22*i, toneColours[one.tone], html.EscapeString(r[1].text))
	}
	return b.String()
}
