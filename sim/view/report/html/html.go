// Package html shows runs as a single, self-contained page for a browser: it needs no network and no other files.
//
// Data and drawing are apart. A Page is the data, and marshals to JSON. The shell is the same for all runs: its script draws the data that
// Page.Write has put into it, and draws other data whenever somebody calls sim.show(data) in the browser.
package html

import (
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/record"
	"statefulsim/sim/view/report"
)

//go:embed parts
var parts embed.FS

// joined concatenates the named parts.
func joined(names ...string) string {
	var b strings.Builder
	for _, name := range names {
		text, err := parts.ReadFile("parts/" + name)
		if err != nil {
			panic(err) // the parts are embedded
		}
		b.Write(text)
	}
	return b.String()
}

// Picture returns the style sheet and the script that draw a Film, for other pages. The script has a function pictureOf.
func Picture() (style, script string) {
	return joined("tokens.css", "stage.css", "clusters.css", "flow.css", "subjects.css", "election.css",
		"diagrams.css"), joined("tools.js") + drawing()
}

func drawing() string {
	return joined("grid.js", "picture.js", "clusters.js", "ledger.js", "walls.js", "flow.js", "subjects.js", "election.js",
		"lineup.js", "partition.js", "backups.js")
}

// whole returns the style sheet and the script of the report.
func whole() (style, script string) {
	return joined("tokens.css", "page.css", "stage.css", "story.css", "clusters.css", "flow.css", "subjects.css", "election.css",
			"diagrams.css", "chart.css", "print.css"),
		joined("tools.js", "time.js", "data.js") + drawing() + joined("story.js", "stage.js", "stills.js", "lanes.js", "chart.js", "brush.js", "causes.js",
			"events.js", "details.js", "page.js")
}

// Hosted returns the style sheet and the script that put the report into another page, in its element with the id "report".
// The report there waits for sim.show, and leaves the address to that page.
func Hosted() (style, script string) {
	style, script = whole()
	return style, `"use strict";` + "\n" + `document.getElementById("report").innerHTML = ` + string(marshalled(joined("body.html"))) + ";\n" + script
}

// Policy returns the Content-Security-Policy of a page that has only this style sheet and this script.
func Policy(style, script string) string {
	return "default-src 'none'; img-src data:; base-uri 'none'; form-action 'none'; style-src " + hashOf(style) + "; script-src " + hashOf(script)
}

// hashOf returns the hash of a text in the form that a Content-Security-Policy uses.
func hashOf(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// Run writes the page about one run. It returns only errors of w.
func Run(w io.Writer, rec *record.Recording, c report.Context) error {
	var p Page
	p.Add(rec, c)
	return p.Write(w)
}

// Comparison writes the page about two runs, on a common time axis. c is their comparison. It returns only errors of w.
func Comparison(w io.Writer, first, second *record.Recording, c *report.Comparison) error {
	return ComparisonOf(first, second, c).Write(w)
}

// Write writes the shell with the data in it. A page without runs waits for sim.show. Write returns only errors of w.
//
// It uses no template, because text/template makes the linker keep every exported method of the program.
func (p *Page) Write(w io.Writer) error {
	style, script := whole()
	title, description := "sim", ""
	if len(p.runs) > 0 {
		title, description = p.title(), p.runs[0].Outcome.Headline
	}
	_, err := strings.NewReplacer("{{policy}}", Policy(style, script), "{{style}}", style, "{{script}}", script,
		"{{title}}", html.EscapeString(title), "{{description}}", html.EscapeString(description), "{{plain}}", p.plain(), "{{body}}", p.bugs()+joined("body.html"),
		"{{data}}", string(marshalled(p.within(MostBytes)))).WriteString(w, joined("shell.html"))
	return err
}

// bugs names the missing runs above the others.
func (p *Page) bugs() string {
	var b strings.Builder
	for _, entry := range p.Bugs.Entries() {
		fmt.Fprintf(&b, `<p class="bad" role="alert">%s: %s</p>`, defect.Title, html.EscapeString(entry))
	}
	return b.String()
}

// plain tells the story of each run to readers without scripts.
func (p *Page) plain() string {
	var b strings.Builder
	for _, r := range p.runs {
		subject := r.Name + ": " + r.Title
		if r.Lineup != "" {
			subject += " (" + r.Lineup + ")"
		}
		fmt.Fprintf(&b, `<section><p>%s</p><h2 class="%s">%s</h2><ul>`, html.EscapeString(subject), r.Outcome.Tone, html.EscapeString(r.Outcome.Headline))
		for _, m := range r.Moments {
			fmt.Fprintf(&b, "<li><time>%s</time> %s</li>", words.Clock(m.At.duration(), r.Length.duration()), html.EscapeString(m.Text))
		}
		if r.Later != nil {
			for _, m := range r.Later.Moments {
				fmt.Fprintf(&b, "<li><time>%s</time> %s</li>", m.Label, html.EscapeString(m.Value))
			}
		}
		b.WriteString("</ul>")
		if told := r.Outcome.Told; told != nil {
			fmt.Fprintf(&b, "<p>%s</p>", html.EscapeString(told.Value))
		}
		b.WriteString("</section>\n")
	}
	return b.String()
}

// marshalled returns JSON that is safe within a script element: encoding/json escapes "<".
func marshalled(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // the data has only strings and finite numbers
	}
	return text
}
