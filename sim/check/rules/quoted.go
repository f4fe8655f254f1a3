package rules

import (
	"slices"
	"strings"

	"statefulsim/sim/check/software"
)

// directory is where the set's server is configured to keep its data, in small letters; "" if nothing says so.
func (s *subject) directory(program *software.Program) string {
	dir := program.Directory(s.serverTold())
	c := MainContainer(s.Set)
	words := slices.Concat(c.Command, c.Args)
	if dir == "" || len(words) == 0 || isShell(words) {
		return dir
	}
	return asWritten(dir, words)
}

// unquote is what to do about a name that is not meant.
const unquote = "No shell reads the command, so the quotation mark becomes part of the name: remove it."

// misquoted is the directory in which the server is configured to keep its data if that has a quotation mark too many; "" if it has none.
func (s *subject) misquoted() string {
	program, _ := s.Manifests.Recognised(s.Set)
	if program == nil {
		return ""
	}
	if dir := s.directory(program); strings.ContainsAny(dir, `"'`) {
		return dir
	}
	return ""
}

// asWritten is a directory with the quotation mark that stands behind it in the command alone. The server takes the words of a command as they are
// (k8s.io/api/core/v1 Container.Command: "Not executed within a shell").
func asWritten(dir string, words []string) string {
	for _, word := range words {
		_, behind, is := strings.Cut(strings.ToLower(word), dir)
		if is && (behind == `"` || behind == "'") && strings.Count(word, behind) == 1 {
			return dir + behind
		}
	}
	return dir
}
