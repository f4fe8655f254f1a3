package shell

import (
	"io"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/controller/lazy"
)

// Written returns the texts that a script writes to files with here-documents, echo and printf, one for each file. What only the run of the script tells stands there as
// $(NAME), as Kubernetes writes variables. Where branches write the same file, the text has what they all write.
func Written(script string) []string { return slices.Clone(writings.of(script, written)) }

var writings memo[[]string]

func written(script string) (texts []string) {
	var names []string
	b := Reading()
	file := b.Read(script)
	syntax.Walk(file, func(n syntax.Node) bool {
		st, is := n.(*syntax.Stmt)
		if !is || b.Excess != "" {
			return b.Excess == ""
		}
		name := b.target(st)
		if name == "" {
			return true
		}
		at := slices.Index(names, name)
		b.SpendEach(len(names), Element)
		if at < 0 {
			at, names, texts = len(names), append(names, name), append(texts, "")
		}
		texts[at] += b.printed(st)
		b.Spend(len(texts[at]) / Element)
		return false
	})
	return slices.DeleteFunc(texts, func(text string) bool { return text == "" })
}

// unread expands the words of a script that nobody runs.
func unread() *expand.Config {
	const command = "$(command)"
	return &expand.Config{
		Env: environment(func(name string) (string, bool) {
			if name == "IFS" || !syntax.ValidName(name) {
				return "", false
			}
			return "$(" + name + ")", true
		}),
		CmdSubst: func(w io.Writer, _ *syntax.CmdSubst) error {
			_, err := io.WriteString(w, command)
			return err
		},
		ProcSubst: func(*syntax.ProcSubst) (string, error) { return command, nil },
	}
}

// target is the file to which a statement writes; "" if it writes none, or one of the kernel's.
func (b *Budget) target(st *syntax.Stmt) string {
	for _, r := range st.Redirs {
		if (r.Op == syntax.RdrOut || r.Op == syntax.AppOut) && (r.N == nil || r.N.Value == "1") {
			name, err := b.Literal(unread(), r.Word)
			if err == nil && !strings.HasPrefix(name, "/dev/") && !strings.HasPrefix(name, "/proc/") && !strings.HasPrefix(name, "/sys/") {
				return name
			}
		}
	}
	return ""
}

// printed is what a statement prints, as far as it does so itself.
func (b *Budget) printed(st *syntax.Stmt) (text string) {
	if st.Cmd == nil {
		return ""
	}
	call, is := st.Cmd.(*syntax.CallExpr)
	if !is {
		syntax.Walk(st.Cmd, func(n syntax.Node) bool {
			switch n := n.(type) {
			case *syntax.BinaryCmd:
				return n.Op != syntax.Pipe && n.Op != syntax.PipeAll
			case *syntax.Stmt:
				if _, is := n.Cmd.(*syntax.CallExpr); is {
					if b.target(n) == "" {
						text += b.printed(n)
						b.Spend(len(text) / Element)
					}
					return false
				}
			}
			return true
		})
		return text
	}
	if len(call.Args) == 0 {
		return ""
	}
	if call.Args[0].Lit() == "cat" {
		for _, r := range st.Redirs {
			if r.Op == syntax.Hdoc || r.Op == syntax.DashHdoc {
				text, _ = b.HereDocument(unread(), r)
			}
		}
		return text
	}
	words, err := b.Fields(unread(), call.Args...)
	switch {
	case err != nil || len(words) < 2:
	case words[0] == "echo":
		words = words[1:]
		for len(words) > 0 && echoOption.MatchString(words[0]) {
			words = words[1:]
		}
		return strings.ReplaceAll(strings.Join(words, " "), `\n`, "\n") + "\n"
	case words[0] == "printf":
		text, _ = b.Format(words[1], words[2:])
	}
	return text
}

var echoOption = lazy.Regexp(`^-[neE]+$`)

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
		text = strings.ReplaceAll("\n"+text, "\n\t", "\n")[1:]
	}
	return text, nil
}
