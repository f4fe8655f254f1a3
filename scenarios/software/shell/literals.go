package shell

import (
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"statefulsim/controller/lazy"
)

// Quoting is how a literal is protected from the shell.
type Quoting int

// The kinds of Quoting.
const (
	Unparsed Quoting = iota // a comment, or what follows a syntax error
	Bare
	SingleQuoted
	DoubleQuoted
	Document // a here-document
)

// Literal is a part of a script that other letters can replace without a change of the syntax. It may contain
// references such as $name.
type Literal struct {
	From, To int // in bytes
	Word     int // where its word begins
	Quoting  Quoting
	Script   int // where the innermost script around it begins
}

// Literals returns those of a script, in order. A text that the script runs, such as that of sh -c, is a script too.
func Literals(text string) []Literal { return literals(text, "", 0) }

// literals is Literals for a text in which an outer shell removes the backslash before the escaped characters.
func literals(written, escaped string, depth int) []Literal {
	var text []byte
	offsets := []int{0} // in written, of each byte of text
	for i := 0; i < len(written); i++ {
		isEscape := written[i] == '\\' && i+1 < len(written) && strings.IndexByte(escaped, written[i+1]) >= 0
		if isEscape {
			i++
		}
		if written[i] != '\r' {
			text, offsets = append(text, written[i]), append(offsets, i+1)
		}
	}
	l := layout{text: string(text), depth: depth, code: map[*syntax.Word]bool{}}
	all := l.literals()
	for i, one := range all {
		all[i] = Literal{offsets[one.From], offsets[one.To], offsets[one.Word], one.Quoting, offsets[one.Script]}
	}
	return all
}

// layout finds the literals of one script.
type layout struct {
	text   string
	depth  int
	loaded []string              // the files and variables that the script runs
	code   map[*syntax.Word]bool // the words whose text a shell parses
	found  []Literal
}

var comment = lazy.Regexp(`(?:^|[\s;&|])#.*`)

func (l *layout) literals() (all []Literal) {
	file, err := Parse(l.text)
	l.loaded = Loaded([]string{"eval", l.text})
	syntax.Walk(file, l.visit)
	end := len(l.text)
	if err != nil {
		_, end = l.extent(file)
	}
	for _, one := range l.found { // a here-document lies beyond its statement
		end = max(end, one.To)
	}
	slices.SortStableFunc(l.found, func(a, b Literal) int { return a.From - b.From })
	at := 0
	for _, one := range append(l.found, Literal{From: end, To: len(l.text)}) {
		if one.From < at {
			continue
		}
		for _, c := range comment.FindAllStringIndex(l.text[at:one.From], -1) {
			all = append(all, Literal{From: at + c[0], To: at + c[1]})
		}
		all, at = append(all, one), one.To
	}
	return all
}

func (l *layout) extent(n syntax.Node) (from, to int) {
	to = min(int(n.End().Offset()), len(l.text))
	return min(int(n.Pos().Offset()), to), to
}

// texts returns words as they are written, without their outer quotes.
func (l *layout) texts(words ...*syntax.Word) (all []string) {
	for _, w := range words {
		from, to := l.extent(w)
		all = append(all, strings.Trim(l.text[from:to], `"'`))
	}
	return all
}

func (l *layout) visit(n syntax.Node) bool {
	switch n := n.(type) {
	case *syntax.Stmt:
		if l.startsShell(n) || slices.ContainsFunc(n.Redirs, l.writesScript) {
			l.passesCode(n)
		}
	case *syntax.BinaryCmd:
		if n.Op == syntax.Pipe && l.startsShell(n.Y) {
			before := n.X
			if longer, is := before.Cmd.(*syntax.BinaryCmd); is {
				before = longer.Y
			}
			l.passesCode(before)
		}
	case *syntax.CallExpr:
		for _, i := range Code(l.texts(n.Args...)) {
			l.code[n.Args[i]] = true
		}
	case *syntax.Assign:
		l.code[n.Value] = n.Name != nil && slices.Contains(l.loaded, n.Name.Value)
	case *syntax.Redirect:
		if n.Hdoc != nil && len(n.Hdoc.Parts) > 0 {
			l.document(n)
			return false
		}
	case *syntax.Word:
		l.parts(n, n.Parts, Bare)
		return false
	}
	return true
}

// startsShell reports whether a statement starts a shell that runs its standard input.
func (l *layout) startsShell(st *syntax.Stmt) bool {
	call, is := st.Cmd.(*syntax.CallExpr)
	if !is {
		return false
	}
	words := l.texts(call.Args...)
	for i := range words {
		if run, is := Invoked(words[i:]); is {
			return run.Text == "" && run.File == ""
		}
	}
	return false
}

func (l *layout) writesScript(r *syntax.Redirect) bool {
	name := strings.Trim(path.Base(l.texts(r.Word)[0]), "${}")
	writes := r.Op == syntax.RdrOut || r.Op == syntax.AppOut
	return writes && (path.Ext(name) == ".sh" || slices.Contains(l.loaded, name))
}

// passesCode notes that a shell gets the here-documents of a statement, and what it prints.
func (l *layout) passesCode(st *syntax.Stmt) {
	syntax.Walk(st, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.Redirect:
			l.code[n.Word] = Feeds(n)
		case *syntax.CallExpr:
			prints := Command{Words: l.texts(n.Args...)}.Is("echo", "printf")
			for _, w := range n.Args {
				l.code[w] = prints
			}
			return false
		}
		return true
	})
}

func (l *layout) document(r *syntax.Redirect) {
	from, to := l.extent(r.Hdoc)
	escaped := "$`\\"
	if r.Word.Lit() == "" { // after a quoted delimiter, the text stays as it is
		escaped = ""
	}
	if (l.code[r.Word] || IsScript(l.text[from:to])) && l.depth < mostShells {
		l.nested(from, to, escaped)
	} else {
		l.parts(r.Hdoc, r.Hdoc.Parts, Document)
	}
}

func (l *layout) parts(w *syntax.Word, parts []syntax.WordPart, quoting Quoting) {
	word, _ := l.extent(w)
	for _, part := range parts {
		from, to := l.extent(part)
		hasSyntax := strings.ContainsAny(l.text[from:to], " \t\n;&|<>()")
		isCode := l.code[w] && hasSyntax && l.depth < mostShells
		inside := min(from+strings.IndexAny(l.text[from:to], `"'`)+1, to-1)
		switch p := part.(type) {
		case *syntax.Lit:
			l.add(Literal{From: from, To: to, Word: word, Quoting: quoting})
		case *syntax.SglQuoted:
			if isCode {
				l.nested(inside, to-1, "")
			} else {
				l.add(Literal{From: inside, To: to - 1, Word: word, Quoting: SingleQuoted})
			}
		case *syntax.DblQuoted:
			if isCode {
				l.nested(inside, to-1, "$`\\\"")
			} else {
				l.parts(w, p.Parts, DoubleQuoted)
			}
		case *syntax.ParamExp:
			if p.Short {
				l.add(Literal{From: from, To: to, Word: word, Quoting: quoting})
			} else {
				syntax.Walk(p, l.visit)
			}
		default:
			syntax.Walk(p, l.visit)
		}
	}
}

func (l *layout) add(one Literal) {
	if n := len(l.found); n > 0 && l.found[n-1].To == one.From && l.found[n-1].Quoting == one.Quoting {
		l.found[n-1].To = one.To
		return
	}
	l.found = append(l.found, one)
}

func (l *layout) nested(from, to int, escaped string) {
	for _, one := range literals(l.text[from:to], escaped, l.depth+1) {
		l.found = append(l.found, one.Moved(from))
	}
}

// Moved returns the literal of a script that begins at an offset in a longer text.
func (l Literal) Moved(by int) Literal {
	return Literal{l.From + by, l.To + by, l.Word + by, l.Quoting, l.Script + by}
}
