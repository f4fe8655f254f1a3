package verdict

import (
	"fmt"
	"slices"
	"strings"
)

// Reason is why a false alarm fired.
type Reason struct {
	Readings []Reading `json:"readings"`         // one for each selector of its expression
	Rule     string    `json:"rule,omitempty"`   // the rule of Kubernetes behind these values, as a sentence; "" if none is known
	Source   string    `json:"source,omitempty"` // where upstream has that rule
}

// Reading is what a selector saw when an alert fired.
type Reading struct {
	Selector string  `json:"selector"`
	Span     Time    `json:"spanSeconds,omitempty"`
	Values   []Value `json:"values"`         // of its first few series; none if it has no series
	More     int     `json:"more,omitempty"` // how many other series it has
}

// Value is that of one series. Numbers are written as by Prometheus, since JSON has no NaN and no infinity.
type Value struct {
	Of    string `json:"of,omitempty"`    // the labels in which it differs from the other series: {phase="Pending"}
	First string `json:"first,omitempty"` // at the beginning of the span, if that differs
	Last  string `json:"last"`
}

// Why says why a false alarm fired: the values that its rule read, and the rule of Kubernetes behind them.
func (a *Alert) Why() string {
	var read []string
	for _, r := range a.Reason.Readings {
		read = append(read, r.String())
	}
	if read == nil {
		read = []string{"its expression reads no series"}
	}
	who := a.Alert + " fired"
	if a.Object != "" {
		who += " for " + a.Object
	}
	return strings.TrimSpace(who + " because " + strings.Join(read, "; ") + ". " + a.Reason.Rule)
}

func (r Reading) String() string {
	if len(r.Values) == 0 {
		return r.Selector + " had no series"
	}
	var values []string
	for _, v := range r.Values {
		text := "was " + v.Last
		if v.First != "" {
			text = "went from " + v.First + " to " + v.Last
		}
		if v.Of != "" {
			text += " for " + v.Of
		}
		values = append(values, text)
	}
	text := r.Selector + " " + strings.Join(values, ", ")
	if r.Span > 0 {
		text += " in the last " + r.Span.String()
	}
	if r.More > 0 {
		text += fmt.Sprintf(" (and has %d more series)", r.More)
	}
	return text
}

// FalseByName returns the first false alarm of each name. A nil Verdict has none.
func (v *Verdict) FalseByName() (first []Alert) {
	if v == nil {
		return nil
	}
	for _, a := range v.False {
		if !slices.ContainsFunc(first, func(was Alert) bool { return was.Alert == a.Alert }) {
			first = append(first, a)
		}
	}
	return first
}
