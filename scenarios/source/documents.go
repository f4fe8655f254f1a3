package source

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"statefulsim/controller/lazy"
)

// ParseDocuments parses all YAML documents of a text that begins at t's line and column. It omits empty documents and reports invalid ones.
// It refuses more than MaxProblems documents, since its callers expect one.
//
// The text is split into documents here, because the parser loses what follows a document that has only comments.
func ParseDocuments(t *Text, content string, report func(Problem)) []*Node {
	var found []*Node
	parsed := 0
	for _, part := range SplitDocuments(content) {
		if DirectivesOnly(part.Text) {
			continue
		}
		if parsed++; parsed > MaxProblems {
			report(Place{t, part.Line + 1, 1}.overLimit(fmt.Sprintf("the file has more than %d documents", MaxProblems)))
			break
		}
		at := *t
		at.Line += part.Line
		if root := document(&at, part.Text, report); root != nil {
			found = append(found, root)
		}
	}
	return found
}

// Part is one document of a text.
type Part struct {
	Line   int // the number of lines before it
	Offset int // the number of bytes before it
	Text   string
}

// SplitDocuments splits a text at its document markers. What follows a marker on its line keeps its position.
func SplitDocuments(content string) []Part {
	var parts []Part
	part, lines, at := Part{}, 0, 0
	end := func() {
		if part.Text = content[part.Offset:at]; parts != nil {
			part.Text = "   " + part.Text[len("---"):]
		}
		parts, part = append(parts, part), Part{Line: lines, Offset: at}
	}
	for line := range strings.Lines(content) {
		rest, marker := strings.CutPrefix(line, "---")
		if strings.TrimRight(line, " \t\n") == "..." || marker && (rest == "" || strings.ContainsRune(" \t\n", rune(rest[0]))) {
			end()
		}
		lines, at = lines+1, at+len(line)
	}
	end()
	return parts
}

// surrogates matches a surrogate pair, which is a valid escape in JSON but not in YAML.
var surrogates = lazy.Regexp(`\\\\|\\u[dD][89abAB][0-9a-fA-F]{2}\\u[dD][c-fC-F][0-9a-fA-F]{2}`)

func withoutSurrogates(text string) string {
	if !strings.Contains(text, `\u`) {
		return text // and not a copy of it
	}
	return surrogates.ReplaceAllStringFunc(text, func(escaped string) string {
		var char string
		if escaped == `\\` || json.Unmarshal([]byte(`"`+escaped+`"`), &char) != nil {
			return escaped
		}
		return char
	})
}

// SplitManifest splits a manifest into its documents. JSON documents have no markers between them: each begins where the previous one ends.
func SplitManifest(content string) []Part {
	if !strings.HasPrefix(strings.TrimSpace(content), "{") {
		return SplitDocuments(content)
	}
	var parts []Part
	from, lines, decoder := 0, 0, json.NewDecoder(strings.NewReader(content))
	for {
		var value json.RawMessage
		if err := decoder.Decode(&value); errors.Is(err, io.EOF) {
			return parts
		} else if err != nil {
			return SplitDocuments(content) // YAML that begins with a brace
		}
		to := int(decoder.InputOffset())
		text := withoutSurrogates(content[from:to])
		parts, from, lines = append(parts, Part{lines, from, text}), to, lines+strings.Count(text, "\n")
	}
}

// document parses one document and returns its root, or nil if it is empty or invalid.
func document(t *Text, content string, report func(Problem)) (root *Node) {
	if strings.TrimSpace(content) == "" || DirectivesOnly(content) {
		return nil
	}
	report = t.ofParser(report)
	defer func() {
		if r := recover(); r != nil { // a panic of the parser must not crash the command
			report(t.Problem(1, 1, fmt.Sprintf("the YAML parser failed on this document: %v", r), ""))
			root = nil
		}
	}()
	// The lexer has no limit, and a token takes hundreds of bytes. So it gets longer and longer beginnings of the text.
	var tokens token.Tokens
	for end, marks := 0, 2*MaxTokens; end < len(content); marks *= 2 {
		end = afterMarks(content, marks)
		tokens = lexer.Tokenize(content[:end])
		if tk, what := excessive(tokens); tk != nil {
			report(Place{t, tk.Position.Line, tk.Position.Column}.overLimit(what))
			return nil
		}
	}
	file, err := parser.Parse(tokens, 0, parser.AllowDuplicateMapKey())
	if err != nil {
		report(syntaxProblem(t, err))
		return nil
	}
	for _, doc := range file.Docs {
		if body := doc.Body; body != nil && body.Type() != ast.CommentType {
			b := &builder{text: t, report: report}
			n := b.build(body)
			if b.gaveUp {
				return nil
			}
			return n
		}
	}
	return nil
}

// afterMarks returns the offset behind the first so many characters that may separate tokens, or the length of a text that has fewer.
func afterMarks(content string, marks int) int {
	for i := range len(content) {
		if strings.IndexByte("\n[]{},:-?&*!#\"'", content[i]) >= 0 {
			if marks--; marks == 0 {
				return i + 1
			}
		}
	}
	return len(content)
}

// DirectivesOnly reports whether a text has only what is allowed before a document marker: comments and lines like %YAML.
func DirectivesOnly(content string) bool {
	for line := range strings.Lines(content) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' && line[0] != '%' {
			return false
		}
	}
	return true
}

// excessive returns the first token that exceeds a limit of the parser, and which limit.
func excessive(tokens token.Tokens) (*token.Token, string) {
	if len(tokens) > MaxTokens {
		return tokens[MaxTokens], fmt.Sprintf("the document has more than %d YAML tokens", MaxTokens)
	}
	flow, entries, line := 0, 0, 0
	for _, tk := range tokens {
		if tk.Position.Line != line {
			entries, line = 0, tk.Position.Line
		}
		switch tk.Type {
		case token.MappingStartType, token.SequenceStartType:
			flow++
		case token.MappingEndType, token.SequenceEndType:
			flow--
		case token.SequenceEntryType, token.MappingKeyType:
			entries++
		}
		if flow > MaxDepth || entries > MaxDepth {
			return tk, fmt.Sprintf("mappings and lists are nested more than %d deep", MaxDepth)
		}
	}
	return nil, ""
}

// conditionKeys are the keys whose values are conditions.
var conditionKeys = []string{"that", "finally", "always", "never", "eventually", "when", "until"}

// keyBefore matches the key whose value, without quotes, a column is in.
var keyBefore = lazy.Regexp(`([A-Za-z]+): +([^'" {}\[\],][^{},]*)$`)

// unquoted returns the cure for a value within braces that has brackets and no quotes, or "".
func unquoted(line string, column int) string {
	at := keyBefore.FindStringSubmatch(line[:min(max(column-1, 0), len(line))])
	if at == nil {
		return ""
	}
	what := "value of " + at[1]
	if slices.Contains(conditionKeys, at[1]) {
		what = "condition"
	}
	return "put the " + what + ` in quotes, as in 'set["my-db"].ready': within braces, brackets and commas mean something else`
}

// syntaxProblem converts an error of the parser to a Problem.
func syntaxProblem(t *Text, err error) Problem {
	var at yaml.Error
	if !errors.As(err, &at) || at.GetToken() == nil {
		return t.malformed(1, 1, err.Error(), "")
	}
	pos, what := at.GetToken().Position, at.GetMessage()
	cure := ""
	switch {
	case strings.Contains(what, "'\t'"):
		what, cure = "YAML does not allow a tab as indentation", "indent with spaces"
	case pos.Line <= len(t.Lines)-t.Line && strings.Contains(t.Lines[t.Line+pos.Line-1], "${"):
		cure = `put a variable inside braces or brackets in quotes: "${name}"`
	case strings.Contains(what, "must be specified") && pos.Line <= len(t.Lines)-t.Line:
		cure = unquoted(t.Lines[t.Line+pos.Line-1], pos.Column)
	case strings.Contains(what, "value is not allowed"):
		cure = "quote a string that contains \": \", and indent the keys of a mapping equally"
	}
	return t.malformed(pos.Line, max(pos.Column, 1), what, cure)
}
