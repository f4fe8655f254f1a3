package settings

import (
	"strings"

	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/software/shell"
	"statefulsim/scenarios/software/shell/texttools"
)

// mostCounting is the work that seq may do. A longer list counts attempts, and is taken as unknown.
const mostCounting = 32 * shell.Step

// textTool follows a program of package texttools, and reports whether its result is known. Only echo, printf and
// sed can pass Hidden text on.
func (s *session) textTool(name string, args []string) bool {
	passesOn, arguments := name == "echo" || name == "printf" || name == "sed", strings.Join(args, " ")
	if !texttools.Has(name) || !passesOn && !Known(arguments) {
		return false
	}
	input := ""
	call := texttools.Call{Name: name, Args: args, Work: s.work, Rewrite: s.rewrite, Placeholder: Hidden}
	call.Read = func(files []string) (string, error) {
		input = s.input(files)
		mayComeLater := input == "" && len(files) > 0 && name != "grep" // the server may write the file
		if !passesOn && (!Known(input) || mayComeLater) {
			return "", texttools.ErrUnsupported
		}
		return input, nil
	}
	if name == "seq" {
		call.Work = &shell.Budget{Left: mostCounting}
	}
	result, err := call.Run()
	value := strings.TrimSpace(input)
	dissectsSecret := secret.IsStandIn(value) && !strings.Contains(result.Output, value)
	missesSecret := result.Status != 0 && input != "" && secret.HasStandIn(arguments)
	if err != nil || dissectsSecret || missesSecret {
		return false
	}
	if name == "printf" && !Known(arguments) && Known(result.Output) {
		result.Output = Hidden
	}
	if result.Variable != "" {
		s.assign(result.Variable, result.Output)
	} else {
		s.print(result.Output)
	}
	s.ended(result.Status)
	return true
}

// rewrite follows sed -i. An edit that cannot be followed may add any line.
func (s *session) rewrite(files []string, edit func(string) (string, error)) {
	for _, name := range s.globbed(files) {
		file := s.read(name)
		text, err := edit(file.Text)
		if err != nil {
			text = file.Text + "\n" + Hidden + "\n"
		}
		s.store(name, File{Text: text, From: file.From}, false)
	}
}
