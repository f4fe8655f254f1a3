package site

import (
	"html/template"

	"statefulsim/sim/view/report/html"
)

// Pictures is what a page outside the site, in one language, needs in order to draw runs as the site does.
type Pictures struct {
	Tag    string // the language, as browsers name it
	Policy string // the Content-Security-Policy
	Style  template.CSS
	Script template.JS
	Data   any // for a JSON script element with the id "data"
}

// PicturesOf joins the drawing with a page's own style sheet and script. That script sees the names of still.js.
func PicturesOf(scenes []*Scene, language, ownStyle, ownScript string) Pictures {
	style, script := html.Picture()
	style += read("theatre.css") + ownStyle
	script += read("still.js") + ownScript
	return Pictures{
		Tag: tags[language], Policy: html.Policy(style, script), Style: template.CSS(style), Script: template.JS(script),
		Data: data{Language: language, Words: wordsOf(script, scenes), Scenes: scenes},
	}
}

// Theatre returns the script that plays scenes in the elements with the ids "theatre" and "picture".
func Theatre() string { return read("theatre.js") }
