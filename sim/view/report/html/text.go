package html

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/printer"
)

// nameOf returns the name of a run: its scenario, and its variant.
func nameOf(s *lang.Scenario) string {
	if s.Variant != "" {
		return words.Printable(s.Name + " (" + s.Variant + ")")
	}
	return words.Printable(s.Name)
}

func titleOf(s *lang.Scenario) string {
	return cmp.Or(words.Printable(s.Title), nameOf(s))
}

func paragraphs(text string) (all []string) {
	for one := range strings.SplitSeq(text, "\n\n") {
		if fields := strings.Fields(one); len(fields) > 0 {
			all = append(all, words.Printable(strings.Join(fields, " ")))
		}
	}
	return all
}

func succession(old, next string) string {
	return words.Printable(old + " → " + cmp.Or(next, "none"))
}

// exact formats a time to the millisecond, for tables in which small differences matter: "2.857 s", "25:03.120", "2:29:58.004". The script has the same.
func exact(d time.Duration) string {
	ms := d.Round(time.Millisecond).Milliseconds()
	switch {
	case d.Abs() < 10*time.Minute:
		return words.Millis(d)
	case d < 0:
		return "-" + exact(-d)
	case ms < time.Hour.Milliseconds():
		return fmt.Sprintf("%d:%02d.%03d", ms/60e3, ms/1e3%60, ms%1e3)
	}
	return fmt.Sprintf("%d:%02d:%02d.%03d", ms/3600e3, ms/60e3%60, ms/1e3%60, ms%1e3)
}

// qualified adds the namespace to a name, unless it is the default one.
func qualified(namespace, name string) string {
	if namespace == "" || namespace == "default" {
		return words.Printable(name)
	}
	return words.Printable(namespace + "/" + name)
}

// yamlOf returns the scenario as a file that reproduces the run.
func yamlOf(s *lang.Scenario) string {
	var b strings.Builder
	if err := printer.Write(&b, s); err != nil {
		panic(err) // a strings.Builder never returns an error
	}
	lines := strings.Split(b.String(), "\n")
	for i := range lines {
		lines[i] = words.Printable(lines[i])
	}
	return strings.Join(lines, "\n")
}
