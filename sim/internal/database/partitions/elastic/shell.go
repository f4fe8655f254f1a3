package elastic

import (
	"strings"

	"statefulsim/controller/lazy"
)

var (
	readsAnswer = lazy.Regexp("http_code|grep|jq |(\\$\\(|`) *curl")
	failsOnCode = lazy.Regexp(`--fail|wget|curl\b[^;|&\n]* -[a-zA-Z]*f`)
	// A shell sends a command to the background at an unquoted &, and goes on (github.com/elastic/helm-charts/issues/691).
	losesStatus = lazy.Regexp(`(curl|wget)\b[^;|&\n]*/health[^;|&\n]*(&\w|\|\| *true)`)
	withoutSh   = lazy.Regexp(`^\S*(curl|wget) `)
	// literal matches where an operator of the shell is none: in quotes, after a backslash, and in a redirection.
	literal   = lazy.Regexp(`'[^'\n]*'|"[^"\n]*"|\\[&\n]|>&|&>`)
	operators = strings.NewReplacer("&", "_", "|", "_", ";", "_", "\n", " ")
)

// heedsAnswer reports whether the result of a command depends on what the node answers. A health request that times out gets the status 408, and
// curl succeeds with any status unless it has --fail.
func heedsAnswer(command string) bool {
	if withoutSh.MatchString(command) {
		command = operators.Replace(command)
	}
	command = literal.ReplaceAllStringFunc(command, operators.Replace)
	return readsAnswer.MatchString(command) || failsOnCode.MatchString(command) && !losesStatus.MatchString(command)
}
