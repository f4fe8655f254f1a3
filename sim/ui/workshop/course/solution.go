package course

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/source"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/view/reproduce"
	"statefulsim/sim/view/termtext"
)

var (
	seeWhatHappens = lang.Text{"en": "see what happens: %s\n", "zh": "查看经过：%s\n"}
	manyTryThis    = lang.Text{"en": "many people try this (%s):\n  %s\n", "zh": "很多人都会这样试（%s）：\n  %s\n"}
)

// Verdict says what the solution in a file achieves: everything, or what holds in the first run that went wrong,
// and what does not.
func Verdict(j *workshop.Judgement, file, language string, width int) string {
	var b strings.Builder
	b.WriteString(j.Headline().In(language) + "\n")
	for _, line := range j.Drills {
		b.WriteString(words.Printable(line) + "\n")
	}
	for _, p := range j.Points() {
		fmt.Fprintf(&b, "  %s %s\n", p.Sign(), words.Printable(p.Name.In(language)))
		if p.Why != "" {
			for _, line := range words.Lines("      ", p.Reason.In(language), width) {
				b.WriteString(words.Printable(line) + "\n")
			}
		}
		for _, line := range p.Try {
			b.WriteString("        " + words.Printable(line) + "\n")
		}
	}
	if _, err := scenarios.Load(file, scenarios.Choice{}); err == nil && j.Failed != nil {
		fmt.Fprintf(&b, seeWhatHappens.In(language),
			reproduce.Quoted([]string{"sim", "tui", file, "--seed", fmt.Sprint(j.Seeds)}))
	}
	if j.Usual != nil {
		fmt.Fprintf(&b, manyTryThis.In(language),
			words.Printable(j.Usual.Says.In(language)), termtext.Harmless(j.Usual.Reply.In(language)))
	}
	return b.String()
}

// ReadSolution reads a learner's file.
func ReadSolution(lesson *scenarios.Scenario, file string) (*scenarios.Scenario, error) {
	data, err := source.ReadFile(file, source.MaxBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, scenarios.Problems{{Pos: scenarios.Pos{File: file}, What: "the file does not exist",
			Cure: "sim learn writes one for each task into your directory; --check takes its path"}}
	}
	if err != nil {
		return nil, scenarios.Problems{{Pos: scenarios.Pos{File: file},
			What: "the file cannot be read: " + source.Cause(err).Error()}}
	}
	root, err := os.OpenRoot(filepath.Dir(file))
	if err != nil {
		return nil, err
	}
	defer root.Close()
	return parser.Attempt(lesson, filepath.ToSlash(file), data, root.FS())
}
