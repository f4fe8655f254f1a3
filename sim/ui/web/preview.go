package web

import (
	"cmp"
	"fmt"
	"html"
	"strings"
)

// Address says where a site is published. Each part may be "".
type Address struct {
	Site       string // of the folder. A preview's picture needs it
	Repository string // on GitHub, with the packages among its releases
}

// previewPicture is what chat programs show beside a link. They take no SVG, so all pages have the same picture.
const previewPicture = "preview.png"

// previewTags returns the Open Graph tags of a page.
func (a Address) previewTags(title, description string) string {
	tag := func(property, content string) string {
		return fmt.Sprintf("<meta property=\"og:%s\" content=\"%s\">\n", property, html.EscapeString(content))
	}
	tags := tag("type", "website") + tag("site_name", "sim") + tag("title", title) + tag("description", description)
	if a.Site == "" {
		return tags
	}
	return tags + tag("image", a.Site+"/"+previewPicture) + tag("image:alt", "sim, playing the crash of a primary among 3 Raft peers") +
		`<meta name="twitter:card" content="summary_large_image">` + "\n"
}

// front completes the front page.
func (a Address) front(page []byte) []byte {
	source := ""
	if a.Repository != "" {
		source = `<a href="` + html.EscapeString(a.Repository) + `" data-say>Source</a>`
	}
	tags := a.previewTags("Would your StatefulSet survive?", "Crash a database on a simulated Kubernetes, and watch what becomes of every write.")
	return []byte(strings.NewReplacer("<!-- preview -->\n", tags, "<!-- source -->", source).Replace(string(page)))
}

// previewPage returns the page that a shared link to a scenario names. A host never sees the fragment, so only a page of its own can give a
// scenario a preview. It tells no outcome, since the link's seed and commands change that. A browser goes on to the simulator at once.
func (a Address) previewPage(s listedScenario) []byte {
	title := s.Title
	if s.runs != "" {
		title += " (" + s.runs + ")"
	}
	return guarded(fmt.Appendf(nil, `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="color-scheme" content="light dark">
<title>%[1]s</title>
%[2]s<script>location.replace("../index.html" + (location.hash || "#scenario=%[3]s"))</script>
<a href="../index.html#scenario=%[3]s">%[1]s</a>
`, html.EscapeString(title), a.previewTags(title, cmp.Or(s.Why, s.Title)), s.Name))
}
