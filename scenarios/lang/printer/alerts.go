package printer

import (
	"strings"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// alerts writes the alerting rules and Alertmanager's configuration as texts, so that the file needs no others.
func (p *page) alerts(a lang.Alerts) {
	if len(a.Rules) > 0 {
		p.Line(0, "alerts:")
	}
	for _, f := range a.Rules {
		p.Value(1, "-", writtenText(f))
	}
	if f := a.Alertmanager; f != nil && f.Private {
		p.Line(0, "# Add --alertmanager "+source.Masked(f.Name)+": that file can hold secrets, so it is not copied here.")
	} else if f != nil {
		p.Value(0, "alertmanager:", writtenText(lang.AlertsFile{Data: redact.New().Alertmanager(source.ToUTF8(f.Data))}))
	}
}

// writtenText returns the content of a file. It ends in a newline, by which the parser tells it from a path.
func writtenText(f lang.AlertsFile) string {
	text := string(source.ToUTF8(f.Data))
	return source.EscapeVariables(strings.Trim(text, "\n")) + "\n"
}
