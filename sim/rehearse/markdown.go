package rehearse

import (
	"fmt"
	"io"
	"strings"
	"time"

	"statefulsim/controller/words"
)

// escapes keeps text from being read as Markdown.
var escapes = strings.NewReplacer("|", `\|`, "<", "&lt;", "*", `\*`, "_", `\_`, "`", "\\`")

// Markdown writes the report for a comment or a page. The error is that of w.
func (r *Report) Markdown(w io.Writer) error {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	text := func(s string) string { return escapes.Replace(words.Printable(s)) }
	sign := map[bool]string{true: "✅", false: "❌"}[r.Passed]
	line("### %s Rehearsal %s", sign, text(r.Scenario))
	line("")
	line("**%s** %s", r.verdict(), text(strings.Join(r.Reasons(), "; ")))
	if r.Struck {
		line("")
		line("- Disaster at %s: %s", words.Instant(time.Duration(r.At)), text(strings.Join(r.Disaster, ", ")))
		line("- Data: %s", text(r.Loss.String()))
		for _, wrong := range r.Wrong {
			line("- Wrong: %s", text(wrong))
		}
		for _, note := range r.notes() {
			line("- %s: %s", strings.ToUpper(note.about[:1])+note.about[1:], text(note.says))
		}
		line("")
		line("| phase | took |")
		line("| --- | ---: |")
		for _, p := range r.Phases {
			line("| %s | %s |", text(strings.TrimSpace(p.Name+" "+map[bool]string{true: "(assumed)"}[p.Assumed])), words.Length(time.Duration(p.Took)))
		}
		if r.Recovered {
			line("| **recovered after** | **%s** |", words.Length(time.Duration(r.Took)))
		} else {
			line("| **not recovered** | |")
		}
	}
	if f := r.Failure; f != nil {
		line("")
		line("The runbook fails at %s: %s", text(f.At), text(f.Does))
		line("")
		line("- %s", text(f.Error))
		if f.Container != "" {
			line("- %s", text(f.Container))
		}
		for _, l := range f.NotReached {
			line("- not reached: %s", text(l.Does))
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}
