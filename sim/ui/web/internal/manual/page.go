package manual

import (
	"bytes"
	"fmt"
	"html"
	"io"
	"path"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	tables "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer"
	tohtml "github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
)

const frame = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>%s · sim</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="manual.css">
</head>
<body>
<nav aria-label="Site"><a href="../index.html">Simulator</a><a href="../learn/index.html">Course</a><a href="index.html">Manual</a>
<a href="reference.html">Reference</a></nav>
<main>
%s</main>
</body>
</html>
`

const (
	manySections = 6  // a page with so many lists them
	longCell     = 60 // characters; a narrow screen must not squeeze a cell that has more
)

// page is a page that is being written.
type page struct {
	*book
	dir      string
	source   []byte
	title    string
	sections []string // as items of a list
}

// page returns Markdown as a page. Its links are relative to dir, a folder of docs.
func (b *book) page(dir, markdown string) ([]byte, error) {
	p := &page{book: b, dir: dir, source: []byte(markdown)}
	doc := parser.New(parser.WithExtensions(extension.NewTableParser())).Parse(p.source)
	p.anchor(doc)
	var body bytes.Buffer
	err := tohtml.New(
		tohtml.WithExtensions(extension.NewTableHTMLRenderer(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))),
		around(ast.KindHeading, p.heading), around(ast.KindLink, p.link), around(ast.KindImage, p.image),
		around(ast.KindCodeSpan, p.span), around(ast.KindCodeBlock, p.block), around(tables.KindTable, p.table), around(tables.KindTableCell, p.cell),
	).Render(&body, p.source, doc)
	return fmt.Appendf(nil, frame, html.EscapeString(p.title), &body), err
}

// wrapping is the HTML before and after a node.
type wrapping struct {
	before, after string
	instead       bool // of the node's own tags
}

// around returns the option that wraps the nodes of a kind. wrap may also change the node.
func around(kind ast.NodeKind, wrap func(ast.Node) wrapping) tohtml.Option {
	return tohtml.WithNodeRendererDecorator(kind, func(own tohtml.NodeRenderer) tohtml.NodeRenderer {
		var is wrapping // no node that is wrapped contains another of its kind
		return tohtml.NodeRendererFunc(func(w io.Writer, source []byte, n ast.Node, entering bool, c renderer.Context) (status ast.WalkStatus, err error) {
			if entering {
				is = wrap(n)
				_, _ = io.WriteString(w, is.before) // into memory
			}
			if status = ast.WalkContinue; !is.instead {
				status, err = own.Render(w, source, n, entering, c)
			}
			if !entering {
				_, _ = io.WriteString(w, is.after)
			}
			return status, err
		})
	})
}

// anchor gives the headings the anchors that code hosts give them, so that the same links work in both places.
func (p *page) anchor(doc ast.Node) {
	taken := map[string]int{}
	for n := range doc.Children() {
		heading, is := n.(*ast.Heading)
		if !is {
			continue
		}
		title := p.textOf(n)
		id := anchorOf(title)
		if taken[id]++; taken[id] > 1 {
			id = fmt.Sprintf("%s-%d", id, taken[id]-1)
		}
		n.SetAttribute("id", text.NewMultiLineValue(id, text.IdentityDecoder))
		switch heading.Level {
		case 1:
			p.title = title
		case 2:
			p.sections = append(p.sections, "<li>"+anchorTag("", "#"+id)+html.EscapeString(title)+"</a></li>")
		}
	}
}

func anchorOf(title string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsNumber(r):
			return unicode.ToLower(r)
		}
		return -1
	}, title)
}

// textOf returns what a node says, without its markup.
func (p *page) textOf(n ast.Node) (said string) {
	switch n := n.(type) {
	case *ast.Text:
		return n.Value.Value(p.source)
	case *ast.CodeSpan:
		return n.Value.Value(p.source)
	}
	for child := range n.Children() {
		said += p.textOf(child)
	}
	return said
}

func (p *page) heading(n ast.Node) wrapping {
	if n.(*ast.Heading).Level > 1 || len(p.sections) < manySections {
		return wrapping{}
	}
	return wrapping{after: "<details><summary>On this page</summary><ul>" + strings.Join(p.sections, "") + "</ul></details>\n"}
}

// link leads to a page of the manual, or to a scenario in the simulator. What the site does not have becomes plain text.
func (p *page) link(n ast.Node) wrapping {
	to := n.(*ast.Link).Destination.Value(p.source)
	file, _, _ := strings.Cut(to, "#")
	if file == "" || strings.Contains(file, ":") {
		return wrapping{}
	}
	if name := p.library.named(path.Join("docs", p.dir, file)); name != "" {
		return wrapping{opening(choice{name: name}.address()), "</a>", true}
	}
	if name := p.include(path.Join(p.dir, file)); name != "" {
		return wrapping{anchorTag("", name+to[len(file):]), "</a>", true}
	}
	return wrapping{after: " (in the source)", instead: true}
}

func (p *page) image(n ast.Node) wrapping {
	image := n.(*ast.Image)
	name := p.include(path.Join(p.dir, image.Destination.Value(p.source)))
	image.Destination = text.NewSingleLineValue(name, text.IdentityDecoder)
	return wrapping{instead: name == ""} // its description stays
}

// span lets a scenario's name, or a command about it, open it, and sim explain lead to the reference.
func (p *page) span(n ast.Node) wrapping {
	for above := n.Parent(); above != nil; above = above.Parent() {
		if above.Kind() == ast.KindLink {
			return wrapping{}
		}
	}
	return p.linkOf(p.textOf(n))
}

// linkOf returns the link around a piece of code in a sentence, if it has one.
func (b *book) linkOf(code string) wrapping {
	if address := b.explained(code); address != "" {
		return wrapping{before: anchorTag("", address), after: "</a>"}
	}
	if c, found := b.library.mentioned(code); found {
		return wrapping{before: opening(c.address()), after: "</a>"}
	}
	return wrapping{}
}

// block offers to open the scenario that a block of code is, or those that its commands are about.
func (p *page) block(n ast.Node) wrapping {
	block := n.(*ast.CodeBlock)
	code, links := block.Value.Str(p.source), ""
	if language, _ := block.Language(p.source); language == "yaml" {
		if address := editing(code); address != "" {
			links = opening(address) + "Open in the browser's editor</a>"
		}
	}
	for _, c := range p.library.commands(code) {
		if links == "" {
			links = "<span>Open in the browser:</span>"
		}
		links += " " + opening(c.address()) + html.EscapeString(c.String()) + "</a>"
	}
	if links == "" {
		return wrapping{}
	}
	return wrapping{after: `<p class="open">` + links + "</p>\n"}
}

// table scrolls by itself, so that a wide one does not widen the page.
func (p *page) table(ast.Node) wrapping {
	return wrapping{before: `<div class="table" tabindex="0">`, after: "</div>\n"}
}

func (p *page) cell(n ast.Node) wrapping {
	if len(p.textOf(n)) > longCell {
		n.SetAttribute("class", text.NewMultiLineValue("prose", text.IdentityDecoder))
	}
	return wrapping{}
}

func opening(address string) string {
	return anchorTag(` class="open" title="Open in the browser"`, address)
}

func anchorTag(attributes, address string) string {
	return "<a" + attributes + ` href="` + html.EscapeString(address) + `">`
}
