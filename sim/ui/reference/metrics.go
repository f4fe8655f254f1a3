package reference

import (
	"strings"

	"statefulsim/sim/alerts/ksm"
	"statefulsim/sim/alerts/scrape"
)

// metrics returns an entry for each source, whose parts are its metrics.
func metrics() (all []Entry) {
	oneWord := strings.NewReplacer("the ", "", "'s ", "-", " ", "-")
	for _, s := range scrape.Sources() {
		e := Entry{Kind: Metric, Name: oneWord.Replace(strings.ToLower(s.Name)), Text: []string{"From " + s.Name + "."}, Images: s.Images}
		if s.BuiltIn {
			e.Text = append(e.Text, "It counts if a monitor or an annotation selects the server, or if that has a port with metrics or "+
				"prometheus in its name.")
		}
		for _, m := range s.Metrics {
			metric := Entry{Kind: Metric, Name: m.Name}
			if m.Assumes != "" {
				metric.Text = []string{m.Assumes}
			}
			e.Parts = append(e.Parts, metric)
		}
		all = append(all, e)
	}
	gone := Entry{Kind: Metric, Name: "removed", Text: []string{"Metrics that today's exporters no longer have. A rule that needs one can never fire."}}
	for _, name := range scrape.Former() {
		why, _ := scrape.Gone(name)
		gone.Parts = append(gone.Parts, Entry{Kind: Metric, Name: name, Text: []string{why + "."}})
	}
	return append(all, gone)
}

// absentMetric explains a metric of kube-state-metrics that has no series. These go by patterns, so the book cannot list them.
func absentMetric(name string) []Entry {
	absence, why := ksm.Absent(name)
	if absence == 0 || absence == ksm.Unknown {
		return nil
	}
	return []Entry{{Kind: Metric, Name: name, Text: []string{why + "."}, See: []Ref{{Metric, "kube-state-metrics"}}}}
}
