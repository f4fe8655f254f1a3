// Package markdown writes comments for pull requests, in the Markdown of GitHub and GitLab. Text of users stays text in them: it makes no link,
// no picture and no command, and it notifies nobody.
package markdown

import (
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// split stands inside what a code host would read as a mention, an issue number, an address or an emoji. An entity would not help: the host
// reads it as the character.
const split = "<!-- -->"

var (
	inHTML     = []string{"&", "&amp;", "<", "&lt;", ">", "&gt;", "$", "&#36;", "@", "@" + split, "#", "#" + split, "://", ":" + split + "//", "www.", "www" + split + "."}
	inMarkdown = []string{`\`, `\\`, "`", "\\`", "*", `\*`, "_", `\_`, "[", `\[`, "]", `\]`, "|", `\|`, "~", `\~`, "!", `\!`}

	htmlEscapes = strings.NewReplacer(inHTML...)
	escapes     = strings.NewReplacer(append(inMarkdown, inHTML...)...)

	// named finds an emoji (":smile:", ":100:", but not the middle of "2:29:58") or a reference ("GH-1"), in two halves.
	named = lazy.Regexp(`(:)((?:100|1234|[0-9]*[A-Za-z+-][\w\\+-]*):)|\b([Gg][Hh]-)([0-9])`)
	// opening finds what begins a list, a rule or a command of GitLab if it begins a line.
	opening = lazy.Regexp(`^([0-9]*)([.)](?: |$))|^()([-+=/])`)
	// backticks finds what could end a piece of code.
	backticks = lazy.Regexp("`+")
)

// Text returns text for use inside a line or a cell of a table.
func Text(s string) string { return unnamed(escapes.Replace(words.Printable(s))) }

func unnamed(s string) string {
	for named.MatchString(s) { // the last colon of one emoji may be the first of the next
		s = named.ReplaceAllString(s, "$1$3"+split+"$2$4")
	}
	return s
}

// Line returns text that may begin a line.
func Line(s string) string {
	return opening.ReplaceAllString(Text(strings.TrimLeft(s, " ")), `$1$3\$2$4`)
}

// Code returns text as code inside a line. In a cell of a table, use Text: there a pipe ends the cell even inside code.
func Code(s string) string {
	s = words.Printable(s)
	if s == "" {
		return ""
	}
	fence := fenceFor(s, 1)
	if strings.ContainsAny(s[:1]+s[len(s)-1:], "` ") {
		s = " " + s + " "
	}
	return fence + s + fence
}

// Block returns lines as a block of code in a language such as "yaml".
func Block(language, text string) string { return block(language, text).whole() }

func block(language, text string) part {
	lines := strings.Split(strings.Trim(text, "\n"), "\n")
	for i := range lines {
		lines[i] = words.Printable(strings.TrimSuffix(lines[i], "\r"))
	}
	fence := fenceFor(strings.Join(lines, "\n"), 3)
	return part{head: fence + language + "\n", lines: lines, foot: fence + "\n"}
}

// fenceFor returns more backticks than stand together anywhere in a text.
func fenceFor(text string, least int) string {
	for _, run := range backticks.FindAllString(text, -1) {
		least = max(least, len(run)+1)
	}
	return strings.Repeat("`", least)
}
