package failures

import (
	"fmt"
	"io"
	"strings"
)

// inLabel escapes the value of a label (prometheus.io/docs/instrumenting/exposition_formats).
var inLabel = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`)

// Metrics writes the table in Prometheus' text format. The error is that of w.
func (t *Table) Metrics(w io.Writer) error {
	var text strings.Builder
	var name string
	gauge := func(of, help string) {
		name = "sim_check_" + of
		fmt.Fprintf(&text, "# HELP %s %s\n# TYPE %[1]s gauge\n", name, help)
	}
	sample := func(value int64, labels ...string) {
		text.WriteString(name + `{source="` + inLabel.Replace(strings.ToValidUTF8(t.Cluster.Name, "?")) + `"`)
		for i := 0; i < len(labels); i += 2 {
			text.WriteString("," + labels[i] + `="` + inLabel.Replace(labels[i+1]) + `"`)
		}
		fmt.Fprintf(&text, "} %d\n", value)
	}
	one := map[bool]int64{true: 1}
	gauge("passed", "1 if every failure was played, and all that is broken or hurts is accepted.")
	sample(one[t.Passed])
	gauge("complete", "1 if every failure was played, and the dump has what they depend on.")
	sample(one[t.conclusive()])
	gauge("bugs", "The failures and trials that have no result because of a bug in sim.")
	sample(int64(len(t.Bugs)))
	gauge("snapshot_timestamp_seconds", "When the cluster was read.")
	sample(t.Cluster.Taken.Unix())
	gauge("broken", "The nodes and workloads that are already broken, and not accepted.")
	sample(int64(len(t.stillBroken())))
	gauge("survives", "0 if the failure loses data, takes a workload down or blocks, for a cause that is not accepted.")
	for _, r := range t.Failures {
		sample(one[r.Cost.rank() > Blocked.rank()], "failure", string(r.Kind), "target", r.Target)
	}
	gauge("cause_failures", "The failures in which a cause does harm.")
	for _, f := range t.Findings {
		c := f.Cases[0].Cause
		sample(int64(len(f.Cases)), "cause", string(c.Kind), "namespace", c.Of.Namespace, "workload", c.Of.Name, "cost", string(f.Cost),
			"accepted", fmt.Sprint(f.Accepted != ""))
	}
	_, err := io.WriteString(w, text.String())
	return err
}
