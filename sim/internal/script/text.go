package script

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"statefulsim/scenarios/software/shell"
)

// flags takes the options from arguments as getopt does. valued are the letters of options that have a value. Long options keep their dashes.
func flags(args []string, valued string) (given map[string]string, rest []string) {
	given = map[string]string{}
	for len(args) > 0 {
		a := args[0]
		args = args[1:]
		switch {
		case a == "--":
			return given, append(rest, args...)
		case strings.HasPrefix(a, "--"):
			name, value, _ := strings.Cut(a, "=")
			given[name] = value
		case len(a) < 2 || a[0] != '-':
			rest = append(rest, a)
		default:
			for i, letter := range a[1:] {
				if !strings.ContainsRune(valued, letter) {
					given[string(letter)] = ""
					continue
				}
				value := a[i+2:]
				if value == "" && len(args) > 0 {
					value, args = args[0], args[1:]
				}
				given[string(letter)] = value
				break
			}
		}
	}
	return given, rest
}

// textOf returns the text of files, or what the command reads if there are none. It is false if the command has failed.
// The command may cut the text into its bytes, and compare each with its other arguments.
func (c *call) textOf(files []string) (string, bool) {
	each := shell.Element + (size(c.args)-size(files))/8
	if len(files) == 0 || files[0] == "-" {
		return string(c.in.data), c.p.spend(len(c.in.data), each)
	}
	var b strings.Builder
	for _, file := range files {
		content, err := c.p.content(file)
		if err != nil {
			c.failBy(1+boolean(path.Base(c.name) == "grep"), onFile(file, err))
			return "", false
		}
		if b.Write(content.data); !c.p.spend(len(content.data), each) {
			return "", false
		}
	}
	return b.String(), true
}

// perLine returns a command that changes each line.
func perLine(valued string, change func(line string, given map[string]string) string) func(*call) {
	return func(c *call) {
		given, files := flags(c.args, valued)
		text, is := c.textOf(files)
		if !is {
			return
		}
		var b strings.Builder
		for line := range strings.Lines(text) {
			b.WriteString(change(strings.TrimSuffix(line, "\n"), given) + "\n")
		}
		c.print(b.String())
	}
}

// cut returns parts of a line: -d: -f2, -f1,3, -f2-, -c1-8.
func cut(line string, given map[string]string) string {
	by, has := given["d"]
	if !has {
		by = "\t"
	}
	list, parts := given["f"], strings.Split(line, by)
	if list == "" {
		list, by, parts = given["c"]+given["b"], "", strings.Split(line, "")
	} else if len(parts) == 1 {
		return line
	}
	var kept []string
	for i, part := range parts {
		if slices.ContainsFunc(strings.Split(list, ","), func(span string) bool {
			from, to, is := strings.Cut(span, "-")
			if !is {
				to = from
			}
			return i+1 >= atoi(from) && (to == "" || i+1 <= atoi(to))
		}) {
			kept = append(kept, part)
		}
	}
	return strings.Join(kept, by)
}

// translate is tr.
func translate(c *call) {
	given, sets := flags(c.args, "")
	_, complement := given["c"]
	_, deletes := given["d"]
	_, squeezes := given["s"]
	if complement || len(sets) == 0 {
		c.unheard()
		return
	}
	from, to := c.characters(sets[0]), []rune{}
	if len(sets) > 1 {
		to = c.characters(sets[1])
	}
	if !c.p.spend(len(c.in.data), 1+(len(from)+len(to))/8) {
		return
	}
	last := rune(-1)
	c.print(strings.Map(func(r rune) rune {
		at := slices.Index(from, r)
		switch {
		case at >= 0 && deletes:
			return -1
		case at >= 0 && len(to) > 0:
			r = to[min(at, len(to)-1)]
		}
		if squeezes && r == last && (at >= 0 || slices.Contains(to, r)) {
			return -1
		}
		last = r
		return r
	}, string(c.in.data)))
}

// characters returns those that a set of tr stands for: a-z, [:upper:], \n.
func (c *call) characters(set string) (all []rune) {
	set = strings.NewReplacer("[:upper:]", "A-Z", "[:lower:]", "a-z", "[:digit:]", "0-9", "[:alnum:]", "A-Za-z0-9", "[:alpha:]", "A-Za-z",
		"[:space:]", " \t\n\r", "[:blank:]", " \t", `\n`, "\n", `\t`, "\t", `\r`, "\r", `\\`, `\`).Replace(set)
	runes := []rune(set)
	for i := 0; i < len(runes); i++ {
		if i+2 < len(runes) && runes[i+1] == '-' {
			for r := runes[i]; r <= runes[i+2] && c.p.spend(1, shell.Element); r++ {
				all = append(all, r)
			}
			i += 2
			continue
		}
		all = append(all, runes[i])
	}
	return all
}

// baseName is basename: PATH [SUFFIX].
func baseName(c *call) {
	given, words := flags(c.args, "s")
	if len(words) == 0 {
		c.done(stream{}, 1)
		return
	}
	base := path.Base(words[0])
	if len(words) > 1 {
		given["s"] = words[1]
	}
	if short := strings.TrimSuffix(base, given["s"]); short != "" {
		base = short
	}
	c.say(base + "\n")
}

// directoryName is dirname.
func directoryName(c *call) {
	if len(c.args) == 0 {
		c.done(stream{}, 1)
		return
	}
	name := strings.TrimRight(c.args[len(c.args)-1], "/")
	if name == "" {
		name = "/"
	}
	c.say(path.Dir(name) + "\n")
}

// sequence is seq: [FIRST [STEP]] LAST.
func sequence(c *call) {
	numbers := []int{}
	for _, a := range c.args {
		n, err := strconv.Atoi(a)
		if err != nil {
			c.unheard()
			return
		}
		numbers = append(numbers, n)
	}
	first, step := 1, 1
	switch len(numbers) {
	case 0:
		c.done(stream{}, 1)
		return
	case 1:
	case 2:
		first = numbers[0]
	default:
		first, step = numbers[0], numbers[1]
	}
	last := numbers[len(numbers)-1]
	var b strings.Builder
	for n := first; step > 0 && n <= last || step < 0 && n >= last; n += step {
		if b.WriteString(number(n) + "\n"); !c.p.holds(b.Len() <= shell.MostText, shell.TooMuchText) || !c.p.spend(1, 2*shell.Element) {
			return
		}
	}
	c.say(b.String())
}

// express is expr, for two numbers.
func express(c *call) {
	if len(c.args) != 3 {
		c.unheard()
		return
	}
	a, err := strconv.Atoi(c.args[0])
	b, err2 := strconv.Atoi(c.args[2])
	if err != nil || err2 != nil || b == 0 && strings.Contains("/%", c.args[1]) {
		c.unheard()
		return
	}
	result := 0
	switch c.args[1] {
	case "+":
		result = a + b
	case "-":
		result = a - b
	case "*":
		result = a * b
	case "/":
		result = a / b
	case "%":
		result = a % b
	default:
		c.unheard()
		return
	}
	c.session.out[1].unknown = c.session.out[1].unknown || c.open
	c.done(stream{data: []byte(number(result) + "\n")}, boolean(result == 0))
}
