package shell

import (
	"io"
	"io/fs"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/controller/lazy"
)

// This file is the only way into package expand for what scripts contain: that package has no limits of its own but one for braces.

// Fields is expand.Fields within the budget.
func (b *Budget) Fields(config *expand.Config, words ...*syntax.Word) ([]string, error) {
	return metered(b, config, func(m *meter) (all []string, _ error) {
		for _, w := range words {
			if ways := m.ways(w); !m.foresee(w, ways) {
				return nil, nil
			}
		}
		size := 0
		for field, err := range expand.FieldsSeq(config, words...) {
			if size += len(field) + Element; err != nil || !b.Spend(len(field)+4*Element) || !b.Holds(size <= MostText, TooMuchText) {
				return nil, err
			}
			all = append(all, field)
		}
		return all, nil
	})
}

// Literal is expand.Literal within the budget.
func (b *Budget) Literal(config *expand.Config, w *syntax.Word) (string, error) {
	return b.text(config, w, expand.Literal)
}

// Pattern is expand.Pattern within the budget.
func (b *Budget) Pattern(config *expand.Config, w *syntax.Word) (string, error) {
	return b.text(config, w, expand.Pattern)
}

func (b *Budget) text(config *expand.Config, w *syntax.Word, of func(*expand.Config, *syntax.Word) (string, error)) (string, error) {
	return metered(b, config, func(m *meter) (string, error) {
		if w == nil || !m.foresee(w, 1) {
			return "", nil
		}
		return of(config, w)
	})
}

// Arithm is expand.Arithm within the budget.
func (b *Budget) Arithm(config *expand.Config, x syntax.ArithmExpr) (int, error) {
	if w, isWord := x.(*syntax.Word); isWord && w.Lit() == "" { // let "n = n + 1" has its expression in a text
		text, err := b.Literal(config, w)
		if err == nil {
			x, err = b.parseArithm(text)
		}
		if err != nil {
			return 0, err
		}
	}
	return metered(b, config, func(m *meter) (int, error) {
		if x == nil || !m.foresee(x, 1) {
			return 0, nil
		}
		return expand.Arithm(config, x)
	})
}

// Format is what printf prints: it repeats its format until all arguments are used.
func (b *Budget) Format(format string, args []string) (string, error) {
	widths, n, directive := 0, 0, false
	for _, letter := range format {
		if directive && letter >= '0' && letter <= '9' {
			n = min(n*10+int(letter-'0'), MostText+1)
			continue
		}
		widths, n = min(widths+n, MostText+1), 0
		directive = letter == '%' || directive && strings.ContainsRune("+- ", letter)
	}
	var all strings.Builder
	for b.Holds(all.Len()+widths <= MostText, TooMuchText) && b.Spend(len(format)+widths) {
		text, used, err := expand.Format(&expand.Config{}, format, args)
		all.WriteString(text)
		if args = args[used:]; err != nil || used == 0 || len(args) == 0 {
			return all.String(), err
		}
	}
	return "", b.Excess
}

// meter counts what one expansion reads: variables, the output of commands, and directories.
type meter struct {
	*Budget
	expand.Environ
	read     int
	assigned map[string]float64 // the most that ${x:=y} gives a variable
}

// metered runs an expansion. Package expand panics at some words that parse, such as ${x@Z}.
func metered[T any](b *Budget, config *expand.Config, run func(*meter) (T, error)) (result T, err error) {
	env, output, directory := config.Env, config.CmdSubst, config.ReadDir2
	m := &meter{Budget: b, Environ: env}
	config.Env = m
	config.CmdSubst = func(w io.Writer, c *syntax.CmdSubst) error {
		var text strings.Builder
		if err := output(&text, c); err != nil || !m.reads(text.Len()) {
			return err
		}
		_, err := io.WriteString(w, text.String())
		return err
	}
	if directory != nil {
		config.ReadDir2 = func(dir string) ([]fs.DirEntry, error) {
			entries, err := directory(dir)
			if !b.SpendEach(len(entries)+1, len(dir)+Step/4) {
				return nil, b.Excess
			}
			return entries, err
		}
	}
	defer func() {
		config.Env, config.CmdSubst, config.ReadDir2 = env, output, directory
		if !b.Holds(recover() == nil, Unevaluable) {
			result, err = *new(T), b.Excess
		}
	}()
	return run(m)
}

func (m *meter) reads(size int) bool {
	m.read += size
	return m.Holds(m.read <= MostText, TooMuchText) && m.Spend(size)
}

// Get returns nothing past a limit, so that the expansion ends soon.
func (m *meter) Get(name string) expand.Variable {
	if m.Excess != "" {
		return expand.Variable{}
	}
	v := m.Environ.Get(name)
	if size := Size(v); !m.reads(size) || name == "IFS" && !m.Holds(size <= Step, Unevaluable) { // each byte is looked up in IFS
		return expand.Variable{}
	}
	return v
}

func (m *meter) Set(name string, v expand.Variable) error {
	if env, is := m.Environ.(expand.WriteEnviron); is {
		return env.Set(name, v)
	}
	return Unevaluable
}

func (m *meter) Each(f func(string, expand.Variable) bool) {
	m.Environ.Each(func(name string, v expand.Variable) bool { return m.reads(len(name)+Element) && f(name, v) })
}

// Size returns how many bytes a variable has.
func Size(v expand.Variable) int {
	size := len(v.Str)
	for _, element := range v.List {
		size += len(element) + Element
	}
	for key, element := range v.Map {
		size += len(key) + len(element) + 2*Element
	}
	return size
}

// ways returns how many words the braces in a word make.
func (m *meter) ways(w *syntax.Word) (n int) {
	braces := 0
	for _, part := range w.Parts {
		if l, is := part.(*syntax.Lit); is {
			braces += strings.Count(l.Value, "{")
		}
	}
	split := *w
	if !m.Holds(braces <= mostBraces, TooManyWays) || !syntax.SplitBraces(&split) {
		return 1
	}
	for one, err := range expand.BracesSeq(nil, &split) {
		if n++; !m.Holds(err == nil, TooManyWays) || !m.SpendEach(len(one.Parts)*Element, braces) {
			break
		}
	}
	return n
}

// foresee spends what no meter sees while a part of a script is expanded some times: its syntax, and the patterns in it.
func (m *meter) foresee(part syntax.Node, times int) bool {
	syntax.Walk(part, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.CmdSubst, *syntax.ProcSubst: // they pay when they run
			m.SpendEach(4*Element, times)
			return false
		case *syntax.Lit:
			m.SpendEach(Element+len(n.Value), times)
		case *syntax.SglQuoted:
			m.SpendEach(Element+len(n.Value), times)
		case *syntax.ParamExp:
			if n.Repl != nil || n.Exp != nil && n.Exp.Op >= syntax.AssignUnset {
				m.Holds(m.longest(n, times)*float64(times) <= 4*MostText, TooMuchText)
			}
		}
		return m.Excess == ""
	})
	return m.Excess == ""
}

// longest returns the most bytes that a part of a word can come to. ${x//a/b} multiplies lengths in one go, and so does matching a pattern.
func (m *meter) longest(part syntax.WordPart, times int) float64 {
	all := func(parts []syntax.WordPart) (sum float64) {
		for _, part := range parts {
			sum += m.longest(part, times)
		}
		return sum
	}
	word := func(w *syntax.Word) float64 {
		if w == nil {
			return 0
		}
		return all(w.Parts)
	}
	matching := func(text, glob float64) { m.SpendEach(int(min((text/4+64)*glob, 1<<30)), times) }
	if !m.Spend(Element) {
		return 0
	}
	switch p := part.(type) {
	case *syntax.Lit:
		if strings.HasPrefix(p.Value, "~") {
			return float64(len(p.Value) + Size(m.Environ.Get("HOME")))
		}
		return float64(len(p.Value))
	case *syntax.SglQuoted:
		return float64(len(p.Value))
	case *syntax.DblQuoted:
		return all(p.Parts)
	case *syntax.CmdSubst:
		return float64(m.Output)
	case *syntax.ParamExp:
		v := m.Environ.Get(p.Param.Value)
		size, elements := max(float64(Size(v)), m.assigned[p.Param.Value]), float64(max(len(v.List), 1))
		switch m.Spend(int(elements) * Element); {
		case p.Length:
		case p.Excl && p.Names != 0:
			return MostText
		case p.Excl:
			return size + float64(Size(m.Environ.Get(v.String())))
		case p.Repl != nil:
			matching(size+256*elements, word(p.Repl.Orig))
			if p.Repl.All {
				elements += size
			}
			return size + elements*word(p.Repl.With)
		case p.Exp == nil:
			return size
		case slices.Contains([]syntax.ParExpOperator{syntax.AssignUnset, syntax.AssignUnsetOrNull}, p.Exp.Op):
			if m.assigned == nil {
				m.assigned = map[string]float64{}
			}
			m.assigned[p.Param.Value] = max(size, word(p.Exp.Word))
			return m.assigned[p.Param.Value]
		case p.Exp.Op < syntax.AssignUnset:
			return max(size, word(p.Exp.Word))
		default:
			matching(size+256*elements, word(p.Exp.Word))
			return size
		}
	}
	return float64(part.End().Offset()-part.Pos().Offset()) + 20 // a number, or its own text
}

var leadingTabs = lazy.Regexp(`(?m)^\t+`)

// HereDocument returns the text of a here-document.
func (b *Budget) HereDocument(config *expand.Config, r *syntax.Redirect) (string, error) {
	if r.Hdoc == nil {
		return "", nil
	}
	text := r.Hdoc.Lit()
	if !b.Spend(len(text)) {
		return "", b.Excess
	}
	if !slices.ContainsFunc(r.Word.Parts, func(p syntax.WordPart) bool { l, is := p.(*syntax.Lit); return !is || strings.Contains(l.Value, `\`) }) {
		var err error
		if text, err = b.text(config, r.Hdoc, expand.Document); err != nil {
			return "", err
		}
	}
	if r.Op == syntax.DashHdoc {
		text = leadingTabs.ReplaceAllString(text, "")
	}
	return text, nil
}
