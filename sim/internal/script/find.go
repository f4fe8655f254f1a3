package script

import (
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/scenarios/software/shell"
	"statefulsim/sim/trace"
	"statefulsim/volume/files"
)

// finder is a running find.
type finder struct {
	*call
	words    []string // of its expression, those that are still to be read
	deepest  int      // -maxdepth, or -1
	first    int      // -mindepth
	acts     bool     // an action is given, so that -print is not the default
	after    bool     // a directory comes after what is in it, as with -delete
	failed   bool     // it could not delete a file
	odd      string   // what is not simulated
	out      strings.Builder
	commands [][]string // those of -exec, in their order
	joined   map[int]int
}

// candidate is a file or a directory that find looks at.
type candidate struct {
	name      string
	directory bool
	top       bool   // it is one of find's arguments
	root      string // the argument below which it is
}

// condition reports whether a candidate matches a part of the expression. An action is such a part, too.
type condition func(candidate) bool

// find looks for files by name, age and size. It deletes and prints them, and runs commands for them.
func find(c *call) {
	f := &finder{call: c, deepest: -1, joined: map[int]int{}}
	at := slices.IndexFunc(c.args, func(a string) bool {
		return a == "!" || a == "(" || len(a) > 1 && a[0] == '-' && a != "-L" && a != "-H" && a != "-P"
	})
	if at < 0 {
		at = len(c.args)
	}
	tops := operands(c.args[:at])
	if f.words = slices.Clone(c.args[at:]); len(tops) == 0 {
		tops = []string{"."}
	}
	matches := f.either()
	if f.odd != "" || len(f.words) > 0 {
		c.p.blurs++
		c.p.tellOnce(trace.VerbSkip, trace.ReasonSkipped, "find "+strings.Fields(f.odd + " " + strings.Join(f.words, " ") + " -")[0]+" is not simulated: this find does nothing")
		c.session.guess, c.session.out[1].unknown = true, true
		c.done(stream{}, 0)
		return
	}
	missing := false
	for _, top := range tops {
		if c.p.modified(top).IsZero() {
			missing = true
			c.session.guess = c.session.guess || !c.p.knows(top)
			c.murmur(top + ": No such file or directory")
			continue
		}
		f.look(candidate{top, c.p.isDirectory(top), true, top}, 0, func(one candidate) {
			if c.p.spend(size(c.args), 1+len(one.name)) && matches(one) && !f.acts {
				f.out.WriteString(one.name + "\n")
			}
		})
	}
	guess := c.session.guess
	c.turns(f.commands, func(out stream, _ bool) {
		c.session.guess = c.session.guess || guess
		c.done(stream{data: append([]byte(f.out.String()), out.data...)}, boolean(missing || f.failed))
	})
}

// look visits a file, or a directory and all that is in it.
func (f *finder) look(one candidate, depth int, visit func(candidate)) {
	if depth >= f.first && !f.after {
		visit(one)
	}
	if one.directory && (f.deepest < 0 || depth < f.deepest) {
		for _, name := range f.p.entries(one.name) {
			file := strings.TrimSuffix(one.name, "/") + "/" + name
			f.look(candidate{name: file, directory: f.p.isDirectory(file), root: one.root}, depth+1, visit)
		}
	}
	if depth >= f.first && f.after {
		visit(one)
	}
}

// take returns the next word of the expression.
func (f *finder) take() (word string) {
	if len(f.words) > 0 {
		word, f.words = f.words[0], f.words[1:]
	}
	return word
}

func (f *finder) next(names ...string) bool {
	if len(f.words) > 0 && slices.Contains(names, f.words[0]) {
		f.take()
		return true
	}
	return false
}

func (f *finder) either() condition {
	first := f.all()
	for f.next("-o", "-or") {
		before, second := first, f.all()
		first = func(one candidate) bool { return before(one) || second(one) }
	}
	return first
}

func (f *finder) all() condition {
	first := func(candidate) bool { return true }
	for len(f.words) > 0 && f.odd == "" && !slices.Contains([]string{"-o", "-or", ")"}, f.words[0]) {
		f.next("-a", "-and")
		before, second := first, f.one()
		first = func(one candidate) bool { return before(one) && second(one) }
	}
	return first
}

// one reads a test or an action.
func (f *finder) one() condition {
	switch word := f.take(); word {
	case "!", "-not":
		is := f.one()
		return func(one candidate) bool { return !is(one) }
	case "(":
		is := f.either()
		f.next(")")
		return is
	case "-name", "-iname":
		return f.matches(word == "-iname", path.Base)
	case "-path", "-wholename", "-ipath":
		return f.matches(word == "-ipath", strings.Clone)
	case "-type":
		of := f.take()
		return func(one candidate) bool {
			return strings.Contains(of, map[bool]string{true: "d", false: "f"}[one.directory])
		}
	case "-mtime", "-ctime":
		return f.aged(24 * time.Hour)
	case "-mmin", "-cmin":
		return f.aged(time.Minute)
	case "-newer":
		than := f.p.modified(f.take())
		return func(one candidate) bool { return f.p.modified(one.name).After(than) }
	case "-newermt":
		than, is := moment(f.take(), f.p.Time().UTC())
		if !is {
			f.odd = word
		}
		return func(one candidate) bool { return f.p.modified(one.name).After(than) }
	case "-size":
		return f.sized()
	case "-empty":
		return func(one candidate) bool {
			return one.directory && len(f.p.entries(one.name)) == 0 || !one.directory && f.p.weight(one.name) == 0
		}
	case "-maxdepth":
		f.deepest = atoi(f.take())
	case "-mindepth":
		f.first = atoi(f.take())
	case "-depth":
		f.after = true
	case "-xdev", "-mount", "-follow", "-true", "-noleaf", "-ignore_readdir_race":
	default:
		return f.action(word)
	}
	return func(candidate) bool { return true }
}

func (f *finder) matches(fold bool, part func(string) string) condition {
	pattern := f.take()
	return func(one candidate) bool {
		name := part(one.name)
		if fold {
			return f.p.matches(strings.ToLower(pattern), strings.ToLower(name))
		}
		return f.p.matches(pattern, name)
	}
}

// number reads a number such as +7, -7 and 7: more than that, less or just as many.
func (f *finder) number(text string) func(int64) bool {
	n, err := strconv.ParseInt(strings.TrimLeft(text, "+-"), 10, 64)
	if err != nil {
		f.odd = text
	}
	switch {
	case strings.HasPrefix(text, "+"):
		return func(is int64) bool { return is > n }
	case strings.HasPrefix(text, "-"):
		return func(is int64) bool { return is < n }
	}
	return func(is int64) bool { return is == n }
}

// aged compares the age of a file. Days are rounded down. Minutes are not, so that +7 and -7 leave out nothing between them.
func (f *finder) aged(unit time.Duration) condition {
	text := f.take()
	fits := f.number(text)
	return func(one candidate) bool {
		age := f.p.Time().Sub(f.p.modified(one.name))
		if unit == time.Minute && !strings.HasPrefix(text, "-") {
			age += unit - 1
		}
		return fits(int64(age / unit))
	}
}

// units are those of -size, in bytes.
var units = map[string]int64{"c": 1, "w": 2, "b": 512, "k": 1 << 10, "M": 1 << 20, "G": 1 << 30}

// sized compares the size of a file, rounded up to whole units.
func (f *finder) sized() condition {
	text, unit := f.take(), int64(512)
	if last := text[max(len(text)-1, 0):]; units[last] > 0 {
		text, unit = text[:len(text)-1], units[last]
	}
	fits := f.number(text)
	return func(one candidate) bool { return fits((f.p.weight(one.name) + unit - 1) / unit) }
}

// action reads one.
func (f *finder) action(word string) condition {
	f.acts = true
	write := func(end string) condition {
		return func(one candidate) bool {
			f.out.WriteString(one.name + end)
			return true
		}
	}
	switch word {
	case "-print":
		return write("\n")
	case "-print0":
		return write("\x00")
	case "-printf":
		format := f.take()
		if _, known := f.printed(format, candidate{name: "."}); !known {
			break
		}
		return func(one candidate) bool {
			text, _ := f.printed(format, one)
			f.out.WriteString(text)
			return true
		}
	case "-delete":
		f.after = true
		return func(one candidate) bool {
			if one.top && one.directory || one.directory && len(f.p.entries(one.name)) > 0 {
				return false
			}
			err := f.p.remove(one.name)
			if err != nil && !f.failed {
				f.failed = true
				f.complainOf(fmt.Errorf("cannot delete '%s': %w", one.name, err))
			}
			return err == nil
		}
	case "-exec", "-execdir":
		return f.command()
	}
	f.odd = word
	return func(candidate) bool { return false }
}

// command reads that of -exec. It runs for each file, or with "+" once for all.
func (f *finder) command() condition {
	end := slices.IndexFunc(f.words, func(w string) bool { return w == ";" || w == "+" })
	if end < 1 {
		f.odd = "-exec"
		return nil
	}
	words, once := f.words[:end], f.words[end] == "+"
	f.words = f.words[end+1:]
	place := len(f.words)
	return func(one candidate) bool {
		if at, is := f.joined[place]; is && once {
			f.commands[at] = append(f.commands[at], one.name)
			return true
		}
		var line []string
		for _, word := range words {
			line = append(line, strings.ReplaceAll(word, "{}", one.name))
		}
		f.joined[place], f.commands = len(f.commands), append(f.commands, line)
		return true
	}
}

// entries returns the names of all that is in a directory, sorted.
func (p *Program) entries(dir string) (names []string) {
	_, real := p.Mounted(dir)
	all, _ := files.ReadDir(real)
	if !p.spend(len(all), shell.Step/4) {
		return nil
	}
	for _, e := range all {
		names = append(names, e.Name())
	}
	return names
}
