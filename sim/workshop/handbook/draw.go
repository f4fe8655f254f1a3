package handbook

import (
	"encoding/xml"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/rivo/uniseg"

	"statefulsim/controller/words"
	"statefulsim/sim/narration"
)

// The size of a slide, in the units of its drawing, and the distance of everything from its edges.
const (
	slideWidth, slideHeight = 1920.0, 1080.0
	edge                    = 80.0
)

// The colours of the pictures. Those of states can be distinguished with any colour vision, as in the reports.
const (
	ink, soft, line, paper = "#1d2125", "#5b646c", "#c9ced2", "#ffffff"
	good, bad, accent      = "#00724f", "#b34400", "#0a58ca"
)

// fonts are on most computers; presentation programs take the first that they have.
const fonts = "Segoe UI, Helvetica Neue, Noto Sans, Arial, PingFang SC, Microsoft YaHei, Noto Sans CJK SC, Noto Sans SC, sans-serif"

// drawing is a slide under construction. It uses only attributes that presentation programs understand: no style sheets and no scripts.
type drawing struct{ strings.Builder }

// slide returns a picture with this description for people who do not see it.
func slide(about string, draw func(d *drawing)) []byte {
	d := &drawing{}
	fmt.Fprintf(d, svgMark+`<svg xmlns="http://www.w3.org/2000/svg" width="%.0f" height="%.0f" viewBox="0 0 %[1]g %[2]g" font-family="%[3]s" role="img" aria-label="%[4]s">`+"\n",
		slideWidth, slideHeight, fonts, escaped(about))
	d.box(0, 0, slideWidth, slideHeight, 0, paper, "")
	draw(d)
	d.WriteString("</svg>\n")
	return []byte(d.String())
}

// box draws a rectangle with round corners.
func (d *drawing) box(x, y, width, height, round float64, fill, stroke string, more ...string) {
	if stroke != "" {
		more = append(more, `stroke="`+stroke+`"`, `stroke-width="4"`)
	}
	fmt.Fprintf(d, `<rect x="%.0f" y="%.0f" width="%.0f" height="%.0f" rx="%.0f" fill="%s" %s/>`+"\n", x, y, width, height, round, fill, strings.Join(more, " "))
}

// put writes one line. y is its baseline. more are attributes.
func (d *drawing) put(x, y, size float64, colour, text string, more ...string) {
	fmt.Fprintf(d, `<text x="%.0f" y="%.0f" font-size="%.0f" fill="%s" %s>%s</text>`+"\n", x, y, size, colour, strings.Join(more, " "), escaped(text))
}

const (
	bold  = `font-weight="700"`
	right = `text-anchor="end"`
	mid   = `text-anchor="middle"`
)

// paragraph writes a text within a width, and returns the baseline of the line after it. A text with too many lines gets smaller letters.
func (d *drawing) paragraph(x, y, size, width float64, lines int, colour, text string, more ...string) float64 {
	if slices.Contains(more, bold) {
		width /= 1.12 // such letters are wider
	}
	wrapped := wrap(text, size, width)
	for len(wrapped) > lines && size > 24 {
		size *= 0.94
		wrapped = wrap(text, size, width)
	}
	for _, one := range wrapped {
		d.put(x, y, size, colour, one, more...)
		y += size * 1.3
	}
	return y
}

// wrap divides a text into lines, where its language allows that.
func wrap(text string, size, width float64) (lines []string) {
	now, state := "", -1
	for text != "" {
		var piece string
		piece, text, _, state = uniseg.FirstLineSegmentInString(text, state)
		if now != "" && breadth(strings.TrimSpace(now+piece), size) > width {
			lines, now = append(lines, strings.TrimSpace(now)), ""
		}
		now += piece
	}
	return append(lines, strings.TrimSpace(now))
}

// fit shortens a name to a width.
func fit(text string, size, width float64) string {
	if breadth(text, size) <= width {
		return text
	}
	letters := []rune(text)
	for len(letters) > 1 && breadth(string(letters)+"…", size) > width {
		letters = letters[:len(letters)-1]
	}
	return string(letters) + "…"
}

// shrunk returns the size in which a name fits into a width. Smaller letters than the smallest could not be read, so fit shortens it then.
func shrunk(text string, size, width float64) float64 {
	const smallest = 22
	return max(min(size, smallest), min(size, 0.99*size*width/max(breadth(text, size), 1)))
}

// breadth estimates how wide a text is in the widest of the usual fonts.
func breadth(text string, size float64) (sum float64) {
	for _, r := range text {
		switch {
		case r >= 0x2e80:
			sum += 1
		case strings.ContainsRune("iljtf.,:;'|!()[] -", r):
			sum += 0.34
		case unicode.IsUpper(r) || strings.ContainsRune("mwMW@%", r):
			sum += 0.74
		default:
			sum += 0.62
		}
	}
	return sum * size
}

// clock returns an instant of a run as people say it.
func clock(at time.Duration) string { return narration.Value(at.Seconds()) + " s" }

func escaped(text string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(words.Printable(text))) // a strings.Builder never returns an error
	return b.String()
}
