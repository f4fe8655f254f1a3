package film

import (
	"encoding/xml"
	"fmt"
	"image/color"
	"io"
	"strings"

	uv "github.com/charmbracelet/ultraviolet"
)

// The size of a cell, and of the margins around the screen, in pixels.
const (
	cellWidth, cellHeight = 8.4, 18.0
	around                = 14.0
	letters               = 14
)

// The default colours of a terminal.
const background, foreground = "#16181d", "#d9dce1"

// SVG writes the film as a picture that plays in a loop. Each distinct line is in the file once. The frames lie side by side, and a browser shows
// them through a moving window. That needs no script, so the picture also plays where scripts are forbidden.
func (f *Film) SVG(w io.Writer) error {
	width, height := float64(f.Width)*cellWidth+2*around, float64(f.Height)*cellHeight+2*around
	d := drawing{colours: map[string]int{}, known: map[string]int{}}
	at, length := 0.0, f.Length().Seconds()
	for i := range f.Frames {
		fmt.Fprintf(&d.steps, "%.4g%%{transform:translateX(%.0fpx)}", 100*at/length, -float64(i)*width)
		at += f.Frames[i].For.Seconds()
		fmt.Fprintf(&d.frames, `<g transform="translate(%.0f)">`, float64(i)*width)
		d.screen(f.Frames[i].Screen, f.Width, f.Height)
		d.frames.WriteString("</g>\n")
	}
	_, err := fmt.Fprintf(w, `<svg xmlns="http://www.w3.org/2000/svg" width="%.0f" height="%.0f" viewBox="0 0 %[1]g %[2]g" role="img" aria-label="%s">`+
		`<style>text{font:%dpx ui-monospace,"SF Mono","Cascadia Mono","DejaVu Sans Mono",Menlo,Consolas,monospace;fill:%s;white-space:pre}`+
		`.b{font-weight:700}.f{opacity:.6}%s#film{animation:film %.3fs steps(1,end) infinite}@keyframes film{%s}</style>`+"\n"+
		`<defs>%s</defs><rect width="100%%" height="100%%" rx="8" fill="%s"/><svg x="%g" y="%g" width="%g" height="%g"><g id="film">`+"\n%s</g></svg></svg>\n",
		width, height, escaped(f.Title), letters, foreground, d.styles.String(), length, d.steps.String(), d.lines.String(), background, around, around,
		width-2*around, height-2*around, d.frames.String())
	return err
}

// drawing is a picture under construction.
type drawing struct {
	styles, steps, lines, frames strings.Builder
	colours                      map[string]int // the CSS classes of letters, by colour
	known                        map[string]int // the lines defined so far, by their content
}

// screen adds a frame. It draws only the lines that are new.
func (d *drawing) screen(screen string, width, height int) {
	for y, row := range d.rows(screen, width, height) {
		if row == "" {
			continue
		}
		id, is := d.known[row]
		if !is {
			id = len(d.known)
			d.known[row] = id
			fmt.Fprintf(&d.lines, "<g id=\"l%d\">%s</g>\n", id, row)
		}
		fmt.Fprintf(&d.frames, `<use href="#l%d" y="%g"/>`, id, float64(y)*cellHeight)
	}
}

// colour returns the CSS class for letters of a colour.
func (d *drawing) colour(is string) string {
	id, known := d.colours[is]
	if !known {
		id = len(d.colours)
		d.colours[is] = id
		fmt.Fprintf(&d.styles, ".c%d{fill:%s}", id, is)
	}
	return fmt.Sprintf("c%d", id)
}

// rows draws each line of a screen: first the coloured backgrounds, then the text.
func (d *drawing) rows(screen string, width, height int) []string {
	buffer := uv.NewScreenBuffer(width, height)
	uv.NewStyledString(screen).Draw(buffer, buffer.Bounds())
	rows := make([]string, height)
	for y := range rows {
		var grounds, texts strings.Builder
		for x := 0; x < width; {
			from, cell := x, buffer.CellAt(x, y)
			var text strings.Builder
			for x < width {
				next := buffer.CellAt(x, y)
				if !next.Style.Equal(&cell.Style) {
					break
				}
				text.WriteString(next.Content)
				x += max(next.Width, 1)
			}
			d.piece(&grounds, &texts, cell, from, x, text.String())
		}
		rows[y] = grounds.String() + texts.String()
	}
	return rows
}

// piece draws the cells of one style. The text is stretched to their width, whatever the font.
func (d *drawing) piece(grounds, texts *strings.Builder, cell *uv.Cell, from, until int, text string) {
	letters, ground := hex(cell.Style.Fg), hex(cell.Style.Bg)
	if cell.Style.Attrs&uv.AttrReverse != 0 {
		letters, ground = or(ground, background), or(letters, foreground)
	}
	x, width := float64(from)*cellWidth, float64(until-from)*cellWidth
	if ground != "" {
		fmt.Fprintf(grounds, `<rect x="%.1f" width="%.1f" height="%g" fill="%s"/>`, x, width, cellHeight, ground)
	}
	if trimmed := strings.TrimRight(text, " "); trimmed != "" {
		width -= float64(len(text)-len(trimmed)) * cellWidth
		var classes []string
		for _, look := range []struct {
			bit  uint8
			name string
		}{{uv.AttrBold, "b"}, {uv.AttrFaint, "f"}} {
			if cell.Style.Attrs&look.bit != 0 {
				classes = append(classes, look.name)
			}
		}
		if letters != "" {
			classes = append(classes, d.colour(letters))
		}
		fmt.Fprintf(texts, `<text x="%.4g" y="%g" textLength="%.4g"`, x, cellHeight-4.5, width)
		if len(classes) > 0 {
			fmt.Fprintf(texts, ` class="%s"`, strings.Join(classes, " "))
		}
		fmt.Fprintf(texts, ">%s</text>", escaped(trimmed))
	}
}

func or(colour, otherwise string) string {
	if colour == "" {
		return otherwise
	}
	return colour
}

func hex(c color.Color) string {
	if c == nil {
		return ""
	}
	r, g, b, _ := c.RGBA()
	return fmt.Sprintf("#%02x%02x%02x", r>>8, g>>8, b>>8)
}

func escaped(text string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(text)) // a strings.Builder never returns an error
	return b.String()
}
