package sarif

import (
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/internal/format/markdown"
)

// Paragraph is a piece of a message: prose, then lines to copy. Either may be empty.
type Paragraph struct{ Text, Code string }

// In every message, braces would be placeholders (SARIF 3.11.5). In plain text, brackets would be links (3.11.6).
var (
	braces = strings.NewReplacer("{", "{{", "}", "}}")
	plain  = strings.NewReplacer("{", "{{", "}", "}}", `\`, `\\`, "[", `\[`, "]", `\]`)
)

// message has the paragraphs as plain text, and as Markdown for the viewers that show it.
func message(paragraphs []Paragraph) object {
	var text, formatted []string
	for _, p := range paragraphs {
		if p.Text != "" {
			text, formatted = append(text, words.Printable(p.Text)), append(formatted, markdown.Line(p.Text))
		}
		if p.Code != "" {
			text, formatted = append(text, printableLines(p.Code)), append(formatted, strings.TrimSuffix(markdown.Block("", p.Code), "\n"))
		}
	}
	return object{"text": plain.Replace(strings.Join(text, "\n\n")), "markdown": braces.Replace(strings.Join(formatted, "\n\n"))}
}

func printableLines(text string) string {
	lines := strings.Split(text, "\n")
	for i := range lines {
		lines[i] = words.Printable(lines[i])
	}
	return strings.Join(lines, "\n")
}

// description is a text about a rule. GitHub takes 1,024 characters of it, and escapes need room.
func description(text string) object {
	const most = 900
	if letters := []rune(text); len(letters) > most {
		text = string(letters[:most]) + "…"
	}
	return object{"text": plain.Replace(words.Printable(text))}
}
