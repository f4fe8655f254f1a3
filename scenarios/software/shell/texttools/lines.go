package texttools

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/shell"
)

// This file has the tools that choose, order and count whole lines.

// headOrTail takes -1, -n 1, -n +8, -n -7 or -c 20.
func headOrTail(c *Call) (Result, error) {
	if len(c.Args) > 0 && atoi(c.Args[0]) < 0 {
		c.Args = append([]string{"-n" + c.Args[0][1:]}, c.Args[1:]...)
	}
	given, files, ok := c.options("q", "nc", "--lines=n", "--bytes=c")
	length := cmp.Or(given["c"], given["n"], "10")
	n, err := strconv.Atoi(strings.TrimLeft(length, "+-"))
	if !ok || err != nil {
		return Result{}, ErrUnsupported
	}
	text, err := c.text(files)
	all := slices.Collect(strings.Lines(text))
	if given.Has("c") {
		all = strings.Split(text, "")
	}
	hangsUp := false
	switch {
	case c.Name == "head" && length[0] == '-':
		all = all[:max(len(all)-n, 0)]
	case c.Name == "head":
		all, hangsUp = all[:min(n, len(all))], len(files) == 0
	case length[0] == '+':
		all = all[min(max(n-1, 0), len(all)):]
	default:
		all = all[max(len(all)-n, 0):]
	}
	return Result{Output: strings.Join(all, ""), HangsUp: hangsUp}, err
}

// sort takes one key at most.
func sort(c *Call) (Result, error) {
	given, files, ok := c.options("nhgVrusb", "tkST",
		"--reverse=r", "--numeric-sort=n", "--unique=u", "--version-sort=V")
	if !ok {
		return Result{}, ErrUnsupported
	}
	has := func(letter string) bool { return given.Has(letter) || strings.Contains(given["k"], letter) }
	compare := func(a, b string) int {
		switch a, b = sortKey(a, given), sortKey(b, given); {
		case has("n") || has("h") || has("g"):
			return cmp.Compare(leadingNumber(a), leadingNumber(b))
		case has("V"):
			return compareVersions(a, b)
		}
		return strings.Compare(a, b)
	}
	text, err := c.text(files)
	all := lines(text)
	if !c.Work.SpendEach(len(all), shell.Step) {
		return Result{}, c.Work.Excess
	}
	slices.SortStableFunc(all, func(a, b string) int {
		order := compare(a, b)
		if order == 0 && !given.Has("u", "s") {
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
	return printed(all...), err
}

func sortKey(line string, given shell.Flags) string {
	from, to, _ := strings.Cut(given["k"], ",")
	first, last := int(leadingNumber(from)), int(leadingNumber(to))
	if first <= 0 {
		return line
	}
	all := fields(line, given["t"])
	if last > 0 {
		all = all[:min(last, len(all))]
	}
	return strings.Join(all[min(first-1, len(all)):], " ")
}

var (
	numeral      = lazy.Regexp(`^-?[0-9.]+`)
	versionParts = lazy.Regexp(`\d+|\D+`)
)

func leadingNumber(text string) float64 {
	n, _ := strconv.ParseFloat(numeral.FindString(strings.TrimSpace(text)), 64)
	return n
}

// compareVersions puts v1.9 before v1.10.
func compareVersions(a, b string) int {
	left, right := versionParts.FindAllString(a, -1), versionParts.FindAllString(b, -1)
	return slices.CompareFunc(left, right, func(a, b string) int {
		return cmp.Or(cmp.Compare(leadingNumber(a), leadingNumber(b)), strings.Compare(a, b))
	})
}

func uniq(c *Call) (Result, error) {
	_, files, ok := c.options("", "")
	if !ok {
		return Result{}, ErrUnsupported
	}
	text, err := c.text(files)
	return printed(slices.Compact(lines(text))...), err
}

// wc does not align its columns, and prints no total.
func wc(c *Call) (Result, error) {
	given, files, ok := c.options("lwcm", "", "--lines=l", "--words=w", "--bytes=c", "--chars=m")
	if !ok {
		return Result{}, ErrUnsupported
	}
	var rows []string
	for i := range max(len(files), 1) {
		file := files[i:min(i+1, len(files))]
		text, err := c.Read(file)
		if err != nil {
			return Result{}, err
		}
		words, size := 0, int64(len(text))
		for range strings.FieldsSeq(text) {
			words++
		}
		if c.Size != nil {
			size = c.Size(text)
		}
		var row []string
		add := func(count int64, options ...string) {
			if len(given) == 0 || given.Has(options...) {
				row = append(row, strconv.FormatInt(count, 10))
			}
		}
		add(int64(strings.Count(text, "\n")), "l")
		add(int64(words), "w")
		add(size, "c", "m")
		rows = append(rows, strings.Join(append(row, file...), " "))
	}
	return printed(rows...), nil
}
