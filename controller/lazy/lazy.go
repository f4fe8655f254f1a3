// Package lazy has regular expressions that are compiled when they are first used. The program has hundreds in variables of packages, of which a
// command needs few. To compile all of them at the start would double the time that it takes.
package lazy

import (
	"os"
	"regexp"
	"strings"
	"sync"
)

// atOnce is true in the programs of "go test". So a bad pattern fails every test of its package, whether or not the test uses it.
var atOnce = len(os.Args) > 0 && strings.HasSuffix(strings.TrimSuffix(os.Args[0], ".exe"), ".test")

// Pattern is a regular expression. Its methods are those of [regexp.Regexp].
type Pattern struct {
	text     string
	once     sync.Once
	compiled *regexp.Regexp
}

// Regexp is [regexp.MustCompile] for variables of packages.
func Regexp(text string) *Pattern {
	p := &Pattern{text: text}
	if atOnce {
		p.get()
	}
	return p
}

func (p *Pattern) get() *regexp.Regexp {
	p.once.Do(func() { p.compiled = regexp.MustCompile(p.text) })
	return p.compiled
}

func (p *Pattern) String() string { return p.text }

func (p *Pattern) FindAllString(s string, n int) []string { return p.get().FindAllString(s, n) }

func (p *Pattern) FindAllStringIndex(s string, n int) [][]int {
	return p.get().FindAllStringIndex(s, n)
}

func (p *Pattern) FindAllStringSubmatch(s string, n int) [][]string {
	return p.get().FindAllStringSubmatch(s, n)
}

func (p *Pattern) FindAllStringSubmatchIndex(s string, n int) [][]int {
	return p.get().FindAllStringSubmatchIndex(s, n)
}

func (p *Pattern) FindAllSubmatch(b []byte, n int) [][][]byte { return p.get().FindAllSubmatch(b, n) }

func (p *Pattern) FindIndex(b []byte) []int { return p.get().FindIndex(b) }

func (p *Pattern) FindString(s string) string { return p.get().FindString(s) }

func (p *Pattern) FindStringIndex(s string) []int { return p.get().FindStringIndex(s) }

func (p *Pattern) FindStringSubmatch(s string) []string { return p.get().FindStringSubmatch(s) }

func (p *Pattern) FindStringSubmatchIndex(s string) []int { return p.get().FindStringSubmatchIndex(s) }

func (p *Pattern) FindSubmatch(b []byte) [][]byte { return p.get().FindSubmatch(b) }

func (p *Pattern) Match(b []byte) bool { return p.get().Match(b) }

func (p *Pattern) MatchString(s string) bool { return p.get().MatchString(s) }

func (p *Pattern) ReplaceAllFunc(b []byte, with func([]byte) []byte) []byte {
	return p.get().ReplaceAllFunc(b, with)
}

func (p *Pattern) ReplaceAllString(s, with string) string { return p.get().ReplaceAllString(s, with) }

func (p *Pattern) ReplaceAllStringFunc(s string, with func(string) string) string {
	return p.get().ReplaceAllStringFunc(s, with)
}

func (p *Pattern) Split(s string, n int) []string { return p.get().Split(s, n) }
