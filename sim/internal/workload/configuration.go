package workload

import (
	"strconv"
	"strings"
)

// Configuration is what a container is told, as one text: its mounted files, then its variables as NAME=value, then its command.
type Configuration string

var alike = strings.NewReplacer("-", "_", ".", "_")

// plain returns a text of the same length in which the spellings of a name are the same: --election-timeout and ETCD_ELECTION_TIMEOUT.
func plain(text string) string {
	b := []byte(alike.Replace(text))
	for i, c := range b {
		if 'A' <= c && c <= 'Z' {
			b[i] = c + 'a' - 'A'
		}
	}
	return string(b)
}

// Mentions reports whether it contains one of the words, in any spelling.
func (c Configuration) Mentions(words ...string) bool {
	text := plain(string(c))
	for _, word := range words {
		if strings.Contains(text, plain(word)) {
			return true
		}
	}
	return false
}

// Line returns the rest of the line after the last place that sets one of the names, in any spelling and with any prefix that ends in a sign.
func (c Configuration) Line(names ...string) (rest string, set bool) {
	text, last := plain(string(c)), -1
	for _, name := range names {
		name = plain(name)
		for end := len(text); ; {
			at := strings.LastIndex(text[:end], name)
			if at <= last {
				break
			}
			end = at
			after, _, _ := strings.Cut(string(c[at+len(name):]), "\n")
			after = strings.TrimLeft(after, `"'`)
			if (at == 0 || !inWord(text[at-1])) && after != "" && strings.ContainsRune("=: \t", rune(after[0])) {
				rest, last = strings.TrimLeft(after, "=: \t\"'"), at
			}
		}
	}
	return rest, last >= 0
}

func inWord(c byte) bool { return 'a' <= c && c <= 'z' || '0' <= c && c <= '9' }

// Setting returns the first word of Line, or "".
func (c Configuration) Setting(names ...string) string {
	rest, _ := c.Line(names...)
	if end := strings.IndexAny(rest, " \t\r\"';"); end >= 0 {
		return rest[:end]
	}
	return rest
}

// Number returns a setting that is a whole number, or else the default.
func (c Configuration) Number(usual int, names ...string) int {
	if n, err := strconv.ParseInt(strings.TrimRight(c.Setting(names...), ",}"), 10, 32); err == nil && n >= 0 {
		return int(n)
	}
	return usual
}

// On returns a setting that is yes or no, or else the default.
func (c Configuration) On(usual bool, names ...string) bool {
	switch strings.ToLower(strings.TrimRight(c.Setting(names...), ",}")) {
	case "1", "on", "true", "yes":
		return true
	case "0", "off", "false", "no":
		return false
	}
	return usual
}
