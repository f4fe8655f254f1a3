package script

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/shell"
)

var short = lazy.Regexp(`^-(\d+)$`)

// lines is head and tail: -1, -n 1, -n +8, -n -7, -c 20.
func lines(c *call) {
	args := slices.Clone(c.args)
	if len(args) > 0 {
		args[0] = short.ReplaceAllString(args[0], "-n$1")
	}
	c.args = args
	given, files := c.parse()
	if c.name == "tail" && has(given, "f", "F") {
		return // it never ends
	}
	text, is := c.textOf(files)
	if !is {
		return
	}
	all := slices.Collect(strings.Lines(text))
	length := given["n"]
	c.session.stops = c.name == "head" && len(files) == 0 && !strings.HasPrefix(length+given["c"], "-") // else it reads to the end
	if bytes, has := given["c"]; has && len((stream{data: bare([]byte(text))}).documents()) == 0 {
		all, length = strings.Split(text, ""), bytes
	}
	if length == "" {
		length = "10"
	}
	n := atoi(strings.TrimLeft(length, "+-"))
	switch {
	case c.name == "head" && length[0] == '-':
		all = all[:max(len(all)-n, 0)]
	case c.name == "head":
		all = all[:min(n, len(all))]
	case length[0] == '+':
		all = all[min(max(n-1, 0), len(all)):]
	default:
		all = all[max(len(all)-n, 0):]
	}
	c.print(strings.Join(all, ""))
}

// sorted is sort, with one key at most.
func sorted(c *call) {
	given, files := flags(c.args, "tkoST")
	text, is := c.textOf(files)
	if !is {
		return
	}
	has := func(name string) bool {
		_, is := given[name]
		return is || strings.Contains(strings.TrimLeft(given["k"], "0123456789.,"), name)
	}
	key := func(line string) string {
		parts := strings.Fields(line)
		if by := given["t"]; by != "" {
			parts = strings.Split(line, by)
		}
		field, last, one := strings.Cut(given["k"], ",")
		n := atoi(strings.TrimRight(field, "nrVhb"))
		if n == 0 || n > len(parts) {
			return line[:len(line)*boolean(n == 0)]
		}
		if parts = parts[n-1:]; one && strings.TrimRight(last, "nrVhb") == strings.TrimRight(field, "nrVhb") {
			parts = parts[:1]
		}
		return strings.Join(parts, " ")
	}
	compare := func(a, b string) int {
		switch a, b = key(a), key(b); {
		case has("n") || has("h") || has("g"):
			return cmp.Compare(leading(a), leading(b))
		case has("V"):
			return version(a, b)
		}
		return strings.Compare(a, b)
	}
	all := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	if text == "" {
		all = nil
	}
	if !c.p.spend(len(all), shell.Step) {
		return
	}
	slices.SortStableFunc(all, func(a, b string) int {
		order := compare(a, b)
		if order == 0 && !has("u") {
			order = strings.Compare(a, b)
		}
		if has("r") {
			return -order
		}
		return order
	})
	if has("u") {
		all = slices.CompactFunc(all, func(a, b string) bool { return compare(a, b) == 0 })
	}
	c.print(joined(all))
}

// joined returns lines as a text.
func joined(lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	return strings.Join(lines, "\n") + "\n"
}

var numeral = lazy.Regexp(`^\s*(-?[0-9.]+)`)

// leading returns the number with which a text begins, or 0.
func leading(text string) float64 {
	if m := numeral.FindStringSubmatch(text); m != nil {
		n, _ := strconv.ParseFloat(m[1], 64)
		return n
	}
	return 0
}

var pieces = lazy.Regexp(`\d+|\D+`)

// version compares texts such as v1.9 and v1.10.
func version(a, b string) int {
	return slices.CompareFunc(pieces.FindAllString(a, -1), pieces.FindAllString(b, -1), func(a, b string) int {
		if order := cmp.Compare(leading(a), leading(b)); order != 0 {
			return order
		}
		return strings.Compare(a, b)
	})
}

// unique leaves out lines that are like the one before.
func unique(c *call) {
	given, files := flags(c.args, "fsw")
	if len(given) > 0 {
		c.unheard()
		return
	}
	if text, is := c.textOf(files); is {
		c.print(strings.Join(slices.Compact(slices.Collect(strings.Lines(text))), ""))
	}
}

// count is wc.
func count(c *call) {
	given, files := c.parse()
	var b strings.Builder
	print := func(content stream, name string) {
		if len(stream{data: bare(content.data)}.documents()) > 0 && !has(given, "c") { // nobody knows how many lines a dump has
			c.session.out[1].unknown = true
		}
		for _, of := range []struct {
			option string
			count  func() int64
		}{
			{"l", func() int64 { return int64(strings.Count(string(content.data), "\n")) }},
			{"w", func() int64 { return wordsIn(content.data) }},
			{"c", content.room},
		} {
			if len(given) == 0 || has(given, of.option) || of.option == "c" && has(given, "m") {
				b.WriteString(strconv.FormatInt(of.count(), 10) + " ")
			}
		}
		b.WriteString(name + "\n")
	}
	if len(files) == 0 {
		print(c.in, "")
	}
	for _, file := range files {
		content, err := c.p.content(file)
		if err != nil {
			c.failBy(1, onFile(file, err))
			return
		}
		print(content, file)
	}
	c.print(strings.ReplaceAll(b.String(), " \n", "\n"))
}

func wordsIn(data []byte) (n int64) {
	for range bytes.FieldsSeq(data) {
		n++
	}
	return n
}

// each is xargs.
func each(c *call) {
	for i, a := range c.args {
		if a == "-i" {
			c.args = slices.Clone(c.args)
			c.args[i] = "-I{}"
		}
	}
	given, command := c.parse()
	if len(command) == 0 {
		command = []string{"echo"}
	}
	text, is := c.textOf(nil)
	if !is {
		return
	}
	words := strings.Fields(text)
	place, replaces := given["I"]
	by := given["d"]
	switch {
	case has(given, "0"):
		by = "\x00"
	case replaces && by == "":
		by = "\n"
	}
	if by != "" {
		by = strings.ReplaceAll(by, `\n`, "\n")
		words = slices.DeleteFunc(strings.Split(text, by), func(w string) bool { return w == "" })
	}
	var lines [][]string
	most := atoi(given["n"] + given["L"] + given["max-lines"])
	if has(given, "max-lines") {
		most = max(most, 1) // it needs no value (findutils: xargs/xargs.c:longopts)
	}
	switch {
	case replaces:
		for _, word := range words {
			var line []string
			for _, part := range command {
				if !c.p.spend(1+strings.Count(part, place), len(word)+len(place)+shell.Element) || !c.p.spend(len(part), 1) {
					return
				}
				line = append(line, strings.ReplaceAll(part, place, strings.TrimLeft(word, " \t")))
			}
			lines = append(lines, line)
		}
	case len(words) == 0 && !has(given, "r"):
		lines = [][]string{command}
	case most > 0:
		for some := range slices.Chunk(words, most) {
			if lines = append(lines, slices.Concat(command, some)); !c.p.spend(size(command), 1) {
				return
			}
		}
	case len(words) > 0:
		lines = [][]string{slices.Concat(command, words)}
	}
	c.turns(lines, func(out stream, failed bool) { c.done(out, 123*boolean(failed)) })
}

// column is awk with a program that only prints fields: -F- '{print $NF}'.
func column(c *call) {
	given, words := flags(c.args, "Fv")
	m := columnOf.FindStringSubmatch(strings.Join(words[:min(1, len(words))], ""))
	if m == nil {
		c.unheard()
		return
	}
	text, is := c.textOf(words[1:])
	if !is {
		return
	}
	var b strings.Builder
	row := 0
	for line := range strings.Lines(text) {
		line = strings.TrimSuffix(line, "\n")
		if row++; m[1] != "" && number(row) != m[1] {
			continue
		}
		fields := strings.Fields(line)
		if by := given["F"]; by != "" && by != " " {
			fields = strings.Split(line, by)
		}
		var found []string
		for name := range strings.SplitSeq(m[2], ",") {
			n := len(fields)
			if name = strings.Trim(name, " $"); name != "NF" {
				n = atoi(name)
			}
			if !c.p.spend(len(line), 1) {
				return
			}
			switch {
			case n == 0:
				found = append(found, line)
			case n <= len(fields):
				found = append(found, fields[n-1])
			default:
				found = append(found, "")
			}
		}
		b.WriteString(strings.Join(found, " ") + "\n")
	}
	c.print(b.String())
}

var columnOf = lazy.Regexp(`^ *(?:NR *== *(\d+) *)?\{ *print *((?:\$(?:\d+|NF) *,? *)*);? *\}$`)
