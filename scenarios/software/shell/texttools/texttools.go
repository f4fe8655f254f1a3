// Package texttools has the programs that only turn arguments and text into text, such as echo, grep, sed and cut.
// The reader of scripts and the runner of backup Jobs both use them. They behave as the GNU programs do in the C
// locale, and refuse an option that they do not implement.
package texttools

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"statefulsim/scenarios/software/shell"
)

// ErrUnsupported says that the result of a call is not known.
var ErrUnsupported = errors.New("the program or one of its options is not simulated")

// Call is a command with its access to files.
type Call struct {
	Name string
	Args []string
	Work *shell.Budget

	// Read returns the text of some files, or the standard input if there are none.
	Read func(files []string) (string, error)
	// Rewrite changes files in place. If it is nil, sed -i is not supported.
	Rewrite func(files []string, edit func(string) (string, error))
	// Size returns how many bytes a text stands for. If it is nil, that is the text's length.
	Size func(text string) int64
	// Placeholder is a line that stands for unknown lines. sed passes it on unchanged.
	Placeholder string
}

// Result is how a call ends.
type Result struct {
	Output   string
	Status   int
	Variable string // gets the output, after printf -v
	HangsUp  bool   // it closes its standard input without reading to the end
}

var programs = map[string]func(*Call) (Result, error){
	"echo": echo, "printf": printf, "basename": basename, "dirname": dirname, "seq": seq, "expr": expr,
	"head": headOrTail, "tail": headOrTail, "sort": sort, "uniq": uniq, "wc": wc,
	"cut": cut, "awk": awk, "tr": tr, "rev": rev,
	"grep": grep, "egrep": grep, "fgrep": grep, "sed": sed,
}

// Has reports whether a program is one of the tools.
func Has(name string) bool { return programs[name] != nil }

// Run runs the call. The error is ErrUnsupported, a shell.Excess, or that of Read.
func (c *Call) Run() (Result, error) {
	if !Has(c.Name) {
		return Result{}, ErrUnsupported
	}
	result, err := programs[c.Name](c)
	if c.Work.Excess != "" {
		return Result{}, c.Work.Excess
	}
	return result, err
}

// options parses the arguments. switches and valued are letters. Each long option is given as "--name=letter".
func (c *Call) options(switches, valued string, long ...string) (given shell.Flags, operands []string, ok bool) {
	var args []string
	for _, word := range c.Args {
		name, value, _ := strings.Cut(word, "=")
		if at := slices.IndexFunc(long, func(l string) bool { return strings.HasPrefix(l, name+"=") }); at >= 0 {
			word = "-" + long[at][len(name)+1:] + value
		}
		args = append(args, word)
	}
	given, operands = shell.Getopt(args, valued)
	for name := range given {
		if !strings.Contains(switches+valued, name) {
			return given, operands, false
		}
	}
	return given, operands, true
}

// text is Read for a tool that may cut the text into its bytes, and compare each with its other arguments.
func (c *Call) text(files []string) (string, error) {
	text, err := c.Read(files)
	arguments := len(strings.Join(c.Args, "")) - len(strings.Join(files, ""))
	if !c.Work.SpendEach(len(text), shell.Element+arguments/8) {
		return "", c.Work.Excess
	}
	return text, err
}

// eachLine prints each line of some files after a change.
func (c *Call) eachLine(files []string, change func(string) string) (Result, error) {
	text, err := c.text(files)
	all := lines(text)
	for i, line := range all {
		all[i] = change(line)
	}
	return printed(all...), err
}

func lines(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n")
}

func printed(lines ...string) Result {
	if len(lines) == 0 {
		return Result{}
	}
	return Result{Output: strings.Join(lines, "\n") + "\n"}
}

// atoi returns a number, or 0 if the text is none.
func atoi(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}
