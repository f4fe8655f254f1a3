package handbook

import (
	"fmt"
	"html"
	"strconv"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/rivo/uniseg"

	"statefulsim/controller/words"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/view/narration"
)

// The SVG files are for presentation programs. Those run no scripts, so they cannot show the page's drawing.
// The files therefore hold only text, and their picture is the one that learners see in the terminal.

// Sketch returns the terminal's picture of a run at an instant.
type Sketch func(at time.Duration, columns, rows int) []string

// The size of a slide, and the distance of the text from its edges.
const slideWidth, slideHeight, margin = 1920, 1080, 80

// sheet is the content of an SVG file, written from top to bottom.
type sheet struct {
	strings.Builder
	y int // the baseline of the last line
}

// paragraph adds a text. Its letters get smaller until it is at most so high.
func (s *sheet) paragraph(text string, size, height int, attributes string) {
	const smallest, letterWidth = 16, 0.62
	wrapped := func() []string { return workshop.Wrap(text, int((slideWidth-2*margin)/letterWidth/float64(size))) }
	for size > smallest && len(wrapped())*size*4/3 > height {
		size--
	}
	s.y += margin / 3
	for _, line := range wrapped() {
		s.y += size * 4 / 3
		fmt.Fprintf(s, `<text x="%d" y="%d" font-size="%d" %s>%s</text>`+"\n", margin, s.y, size, attributes, escaped(line))
	}
}

// terminal fills the rest of the sheet with a picture. It places each character, because fonts disagree on the widths
// of symbols.
func (s *sheet) terminal(sketch Sketch, at time.Duration) {
	const cellWidth, cellHeight = 20, 40
	s.y += cellHeight / 2
	s.WriteString(`<g font-family="Consolas, Menlo, DejaVu Sans Mono, monospace" font-size="33">` + "\n")
	for _, line := range sketch(at, (slideWidth-2*margin)/cellWidth, (slideHeight-s.y)/cellHeight-1) {
		s.y += cellHeight
		for x, letters := margin, uniseg.NewGraphemes(ansi.Strip(line)); letters.Next(); x += letters.Width() * cellWidth {
			if letters.Str() != " " {
				fmt.Fprintf(s, `<text x="%d" y="%d">%s</text>`, x, s.y, escaped(letters.Str()))
			}
		}
		s.WriteString("\n")
	}
	s.WriteString("</g>\n")
}

func escaped(text string) string { return html.EscapeString(words.Printable(text)) }

const svgFrame = svgMark + `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d"
 fill="#1d2125" font-family="Segoe UI, Helvetica Neue, Noto Sans, Arial, PingFang SC, Microsoft YaHei, sans-serif">
<rect width="%[1]d" height="%[2]d" fill="#fff"/>
%[3]s</svg>
`

// sheets returns the SVG files of a lesson, in the order in which a teacher shows them.
func (l *lesson) sheets() (files []File) {
	const bold, blue, red = `font-weight="700"`, `fill="#0a58ca"`, `fill="#b34400"`
	add := func(suffix, heading string, fill func(s *sheet)) {
		var s sheet
		s.paragraph(heading, 34, 50, blue)
		fill(&s)
		name := fmt.Sprintf("%02d-%s-%d%s.svg", l.Number, plain(l.Name), len(files), suffix)
		files = append(files, File{name, fmt.Appendf(nil, svgFrame, slideWidth, slideHeight, s.String())})
	}
	about, sketch := l.Run.Lesson, l.Sketch(l.showing.Rec)
	add("-question", l.Title, func(s *sheet) {
		s.paragraph(l.text(about.Story), 42, 280, "")
		s.paragraph(l.text(about.Question), 60, 170, bold)
		if about.Number != nil {
			s.paragraph("? "+l.text(about.Number.Unit), 60, 170, blue)
		}
		for i, answer := range l.Answers {
			s.paragraph(digit(i)+". "+answer, 46, 460/len(l.Answers)-margin/3, "")
		}
	})
	for _, stop := range l.Stops {
		add("", l.Title+" · "+clock(stop.At), func(s *sheet) {
			s.paragraph(stop.Says, 52, 150, bold)
			s.terminal(sketch, stop.At)
		})
	}
	add("-rule", l.Title, func(s *sheet) {
		s.paragraph(l.text(about.Rule), 60, 760, "")
		s.paragraph(l.Damage, 40, 110, red)
	})
	return files
}

// clock returns an instant of a run as people say it.
func clock(at time.Duration) string { return narration.Value(at.Seconds()) + " s" }

// digit names an answer as sim does elsewhere, so that people can vote for it with their fingers.
func digit(answer int) string { return strconv.Itoa(answer + 1) }

// plain returns a name that every file system takes.
func plain(name string) string {
	return strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r >= 0x2e80 && r < 0xff00 {
			return r
		}
		return '-'
	}, name)
}
