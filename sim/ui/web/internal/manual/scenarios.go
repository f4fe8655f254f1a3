package manual

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/sim/check"
	"statefulsim/sim/ui/validate"
)

// simulator is the page that opens scenarios. parts/share-link.js of sim/ui/web reads its fragments.
const simulator = "../index.html#"

// choice is a run of a scenario of the library.
type choice struct {
	name, variant, seed, kubernetes string
	set                             []string
}

// String returns the choice as a command line has it.
func (c choice) String() string {
	text := c.name
	for _, flag := range [][2]string{{"variant", c.variant}, {"seed", c.seed}, {"kubernetes", c.kubernetes}, {"set", strings.Join(c.set, " --set ")}} {
		if flag[1] != "" {
			text += " --" + flag[0] + " " + flag[1]
		}
	}
	return text
}

func (c choice) address() string {
	if len(c.set) > 0 { // the readable form has no place for them
		return packed(spec{Main: c.name + ".yaml", Variant: c.variant, Seed: c.seed, Kubernetes: c.kubernetes, Set: c.set})
	}
	address := simulator + "scenario=" + c.name
	for _, key := range [][2]string{{"variant", c.variant}, {"seed", c.seed}, {"kubernetes", c.kubernetes}} {
		if key[1] != "" {
			address += "&" + key[0] + "=" + url.QueryEscape(key[1])
		}
	}
	return address
}

// spec names a run as the simulator's page does.
type spec struct {
	Main       string            `json:"main"`
	Files      map[string]string `json:"files,omitempty"`
	Variant    string            `json:"variant,omitempty"`
	Seed       string            `json:"seed,omitempty"`
	Kubernetes string            `json:"kubernetes,omitempty"`
	Set        []string          `json:"set,omitempty"`
}

// packed returns the address that has a spec in itself. It names no version, since the manual comes with its simulator.
func packed(s spec) string {
	var b bytes.Buffer
	w, _ := flate.NewWriter(&b, flate.BestCompression)                  // the level exists
	_ = json.NewEncoder(w).Encode(map[string]any{"sim": "", "spec": s}) // strings, into memory
	_ = w.Close()
	return simulator + "s=" + base64.RawURLEncoding.EncodeToString(b.Bytes())
}

// editing returns the address that opens a text in the editor, or "" unless the text is a whole scenario without mistakes.
func editing(text string) string {
	const file = "example.yaml"
	runs, err := parser.ParseRuns(file, []byte(text), scenarios.Library(), scenarios.Choice{})
	if err != nil || validate.Runs(runs).Err() != nil {
		return ""
	}
	return packed(spec{Main: file, Files: map[string]string{file: text}})
}

// library finds the built-in scenarios in texts.
type library struct {
	names   map[string]bool
	command *regexp.Regexp // finds the arguments of a command about a scenario
}

func newLibrary() *library {
	l := &library{names: map[string]bool{}, command: regexp.MustCompile(`(?m)\bsim (?:run|why|tui|rehearse|drill) ([^#|>;&\n]*)`)}
	for _, s := range scenarios.All() {
		l.names[s.Name] = true
	}
	return l
}

// named returns the scenario that a word names, by itself or as its path in the source, or "".
func (l *library) named(word string) string {
	if file, is := strings.CutPrefix(word, "scenarios/"); is {
		word = strings.TrimSuffix(file, ".yaml")
	}
	if l.names[word] {
		return word
	}
	return ""
}

// mentioned returns the scenario that a piece of code in a sentence is about.
func (l *library) mentioned(code string) (choice, bool) {
	if all := l.commands(strings.ReplaceAll(code, "\n", " ")); len(all) > 0 {
		return all[0], true
	}
	// Without a command, "zookeeper" means the preset and "zone-outage" the drill.
	isDrill := slices.ContainsFunc(check.Drills(), func(d check.Drill) bool { return d.ID == code })
	name := l.named(code)
	return choice{name: name}, name != "" && strings.ContainsAny(code, "-/") && !isDrill
}

// commands returns the different runs of the library that the commands in a text are about.
func (l *library) commands(code string) (all []choice) {
	for _, found := range l.command.FindAllStringSubmatch(strings.ReplaceAll(code, "\\\n", " "), -1) {
		c := l.chosenBy(strings.Fields(found[1]))
		if c.name != "" && !slices.ContainsFunc(all, func(other choice) bool { return other.String() == c.String() }) {
			all = append(all, c)
		}
	}
	return all
}

func (l *library) chosenBy(args []string) (c choice) {
	for i, arg := range args {
		flag, value, joined := strings.Cut(arg, "=")
		if !joined && i+1 < len(args) {
			value = args[i+1]
		}
		switch value = strings.Trim(value, `'"`); flag {
		case "--variant":
			c.variant = value
		case "--seed":
			c.seed = value
		case "--kubernetes":
			c.kubernetes, _, _ = strings.Cut(value, ",")
		case "--set":
			c.set = append(c.set, value)
		default:
			if c.name == "" {
				c.name = l.named(arg)
			}
		}
	}
	return c
}
