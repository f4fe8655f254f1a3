// Package printer writes scenarios as files that the parser can read again.
package printer

import (
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/slim"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// Write writes a scenario as a file that can be loaded again, including all its objects. It omits default values. It also omits the moments and
// the lesson: callers write changed copies, of which the author's sentences need not be true. The lines of the comment, without "#", come first.
// The error is that of w.
//
// The file has no secret. A served scenario still has its own, which get stand-ins here.
func Write(w io.Writer, s *lang.Scenario, comment ...string) error {
	if !s.Served {
		return write(w, s, &page{}, lang.Step.String, comment)
	}
	secrets := redact.New()
	step := func(step lang.Step) string {
		switch do := step.Do.(type) {
		case lang.Request:
			step.Do = do.Redacted(secrets)
		case lang.Kubectl:
			do.Line = secrets.Kubectl(do.Line)
			step.Do = do
		}
		return step.String()
	}
	_ = write(io.Discard, s, &page{secrets: secrets}, step, nil) // the table judges a value by all objects
	return write(w, s, &page{secrets: secrets}, step, comment)
}

// WriteExactly is Write for a file that must give the same trace. The names of steps decide random choices, so a step keeps its default name
// even if it is written at another position. The file of a served scenario has its secrets.
func WriteExactly(w io.Writer, s *lang.Scenario, comment ...string) error {
	position := 0
	return write(w, s, &page{exact: true}, func(step lang.Step) string {
		position++
		return ExactStep(step, position)
	}, comment)
}

// ExactStep returns a step as WriteExactly writes it at a position, which counts from 1.
func ExactStep(step lang.Step, position int) string {
	if lang.StepNumber.MatchString(step.Name) && step.Name != "step "+strconv.Itoa(position) {
		return "{name: " + step.Name + ", " + step.String()[1:]
	}
	return step.String()
}

func write(w io.Writer, s *lang.Scenario, p *page, step func(lang.Step) string, comment []string) error {
	for _, c := range comment {
		for line := range strings.SplitSeq(strings.TrimRight(c, "\n"), "\n") {
			p.Line(0, strings.TrimRight("# "+source.Masked(line), " "))
		}
	}
	p.about(s)
	if len(s.Clusters) > 0 {
		p.clusters(s)
	} else {
		p.origin(s)
		p.manifests(s)
		p.processes(s.Runs)
	}
	source.List(&p.Printer, "clients", s.Clients, func(c lang.Client) string { return writtenClient(c, s.In(c.In).ClientOf(c.Namespace, c.Service)) })
	p.latencies(s.Latencies)
	source.List(&p.Printer, "steps", s.Steps, step)
	p.alerts(s.Alerts)
	source.List(&p.Printer, "expect", s.Expect, writtenExpectation)
	if s.Drill != nil {
		p.Key("drill", writtenDrill(s.Drill))
	}
	source.List(&p.Printer, "breaks", s.Breaks, source.Scalar)
	_, err := io.WriteString(w, p.String())
	return err
}

// page is a scenario file that is being written.
type page struct {
	source.Printer
	secrets *redact.Table // nil if there is nothing left to replace
	exact   bool          // objects keep the fields of their manifests, which kubectl apply compares
}

// about writes the description of the scenario and its length.
func (p *page) about(s *lang.Scenario) {
	if source.IsName(s.Name) {
		p.Key("name", source.Scalar(s.Name))
	}
	p.Text("title", s.Title)
	p.Text("teaches", s.Teaches)
	p.Text("why", s.Why)
	source.List(&p.Printer, "links", s.Links, source.Scalar)
	p.Key("for", s.For.String())
	if s.Planned > 0 {
		p.Key("planned", s.Planned.String())
	}
	if !s.Begins.IsZero() && s.From == nil {
		p.Key("begins", source.Scalar(s.Begins.UTC().Format(time.RFC3339)))
	}
	if s.Served {
		p.Key("served", "true")
	}
	if s.Endpoints {
		p.Key("endpoints", "true")
	}
	if s.Recovers > 0 {
		p.Key("recovers", s.Recovers.String())
	}
	if k := s.Kubernetes; len(k.Gates) > 0 {
		var gates source.Pairs
		for _, name := range slices.Sorted(maps.Keys(k.Gates)) {
			gates.Add(name, fmt.Sprint(k.Gates[name]))
		}
		var both source.Pairs
		both.Text("version", k.Version)
		p.Key("kubernetes", append(both, "gates: "+gates.String()).String())
	} else if k.Version != "" {
		p.Key("kubernetes", fmt.Sprintf("%q", k.Version))
	}
}

// origin writes the nodes, or the real cluster. That is packed into the file, which then replays wherever it is sent.
func (p *page) origin(s *lang.Scenario) {
	if s.From == nil {
		p.cluster(s.Cluster)
		return
	}
	if slim.Build {
		panic(slim.Leave())
	}
	p.Line(0, "from: "+dumpfile.Pack(s.From))
	var dns source.Pairs
	if lang.WriteOptions(&dns, lang.DNSOptions, &s.Cluster.DNS, &lang.DefaultDNS); len(dns) > 0 {
		p.Key("cluster", "{dns: "+dns.String()+"}")
	}
}

// cluster writes the nodes: as zones if that is equivalent, otherwise individually.
func (p *page) cluster(c lang.Cluster) {
	var dns source.Pairs
	lang.WriteOptions(&dns, lang.DNSOptions, &c.DNS, &lang.DefaultDNS)
	zones, each, alike := inZones(c.Nodes)
	usual := alike && each == 1 && slices.Equal(zones, lang.DefaultZones) && reflect.DeepEqual(sizeOf(c.Nodes[0]), lang.DefaultNode)
	if usual && len(dns) == 0 {
		return
	}
	p.Line(0, "cluster:")
	switch {
	case usual:
	case alike:
		p.Line(1, "zones: "+source.FlowList(zones))
		if each > 1 {
			p.Line(1, fmt.Sprintf("nodesPerZone: %d", each))
		}
		if size := writtenSize(c.Nodes[0]); len(size) > 0 {
			p.Line(1, "node: "+size.String())
		}
	default:
		p.Line(1, "nodes:")
		for _, n := range c.Nodes {
			p.Line(2, "- "+append(source.Pairs{"name: " + source.Scalar(n.Name)}, append(zoned(n), writtenSize(n)...)...).String())
		}
	}
	if len(dns) > 0 {
		p.Line(1, "dns: "+dns.String())
	}
}

// inZones returns the zones and the number of nodes per zone that result in exactly these nodes, if that is possible.
func inZones(nodes []lang.Node) (zones []string, each int, alike bool) {
	for _, n := range nodes {
		if !slices.Contains(zones, n.Zone) {
			zones = append(zones, n.Zone)
		}
	}
	if len(zones) == 0 || zones[0] == "" || len(nodes)%len(zones) != 0 {
		return nil, 0, false
	}
	each = len(nodes) / len(zones)
	for i, n := range nodes {
		zone := zones[i/each]
		want := sizeOf(nodes[0])
		want.Name, want.Zone = lang.NodeName(zone, i%each+1, each), zone
		if !reflect.DeepEqual(n, want) {
			return nil, 0, false
		}
	}
	return zones, each, true
}

// sizeOf returns a node without its name and zone.
func sizeOf(n lang.Node) lang.Node {
	n.Name, n.Zone = "", ""
	return n
}

// zoned returns the zone of a node, if it has one.
func zoned(n lang.Node) (p source.Pairs) {
	p.Text("zone", n.Zone)
	return p
}

// writtenSize returns the fields of a node that differ from their defaults.
func writtenSize(n lang.Node) (p source.Pairs) {
	lang.WriteOptions(&p, lang.NodeOptions, &n, &lang.DefaultNode)
	if len(n.Labels) > 0 {
		var labels source.Pairs
		for _, k := range slices.Sorted(maps.Keys(n.Labels)) {
			labels.Add(source.Scalar(k), source.Scalar(n.Labels[k]))
		}
		p.Add("labels", labels.String())
	}
	if len(n.Taints) > 0 {
		p.Add("taints", source.FlowList(n.Taints))
	}
	return p
}

func (p *page) processes(runs map[string]lang.Process) {
	runs = maps.Clone(runs)
	maps.DeleteFunc(runs, func(_ string, is lang.Process) bool { return is.Annotated })
	if len(runs) == 0 {
		return
	}
	p.Line(0, "runs:")
	for _, set := range slices.Sorted(maps.Keys(runs)) {
		p.Line(1, source.Scalar(set)+": "+writtenProcess(runs[set]))
	}
}

func (p *page) latencies(all map[string]lang.Distribution) {
	if len(all) == 0 {
		return
	}
	p.Line(0, "latencies:")
	for _, name := range slices.Sorted(maps.Keys(all)) {
		p.Line(1, name+": "+all[name].String())
	}
}

// writtenProcess returns a process with the settings that differ from their defaults.
func writtenProcess(is lang.Process) string {
	usual := lang.DefaultProcess(is.Name())
	var p source.Pairs
	p.Text("container", is.Container)
	lang.WriteOptions(&p, lang.AnyProcessOptions, &is, &usual)
	if len(is.Waits) > 0 {
		p.Add("waits", writtenWaits(is.Waits))
	}
	lang.WriteOptions(&p, is.Is().Options, &is, &usual)
	if len(p) == 0 {
		return is.Name()
	}
	return append(source.Pairs{"process: " + is.Name()}, p...).String()
}

// writtenClient returns a client on one line.
func writtenClient(c, usual lang.Client) string {
	p := source.Pairs{"name: " + source.Scalar(c.Name)}
	if c.Writes {
		p.Text("writes", c.Service)
	} else {
		p.Text("reads", c.Service)
	}
	lang.WriteOptions(&p, lang.ClientOptions, &c, &usual)
	return p.String()
}

// writtenExpectation returns an expectation on one line, without a default name.
func writtenExpectation(e lang.Expectation) string {
	var p source.Pairs
	if e.Name != e.DefaultName() {
		p.Text("name", e.Name)
	}
	p.Text("in", e.Cluster)
	switch e.Mode {
	case lang.InOrder:
		texts := make([]string, len(e.Order))
		for i := range e.Order {
			texts[i] = e.Order[i].String()
		}
		p.Add("inOrder", source.FlowList(texts))
	case lang.AtInstant:
		p.Add("at", e.At.String())
		p.Text("that", e.That.String())
	default:
		p.Text(string(e.Mode), e.That.String())
	}
	p.Duration("from", e.From)
	if len(e.After) > 0 {
		p.Add("after", lang.NamesOfSteps(e.After))
	}
	p.Duration("within", e.Within)
	if e.Mode == lang.Always || e.Mode == lang.Never {
		p.Duration("until", e.Until)
	} else {
		p.Duration("by", e.Until)
	}
	return p.String()
}

// writtenDrill returns a drill on one line. Its runbook is among the steps.
func writtenDrill(is *lang.Drill) string {
	p := source.Pairs{"disaster: " + lang.NamesOfSteps(is.Disaster)}
	lang.WriteOptions(&p, lang.DrillOptions, is, &lang.DefaultDrill)
	return p.String()
}

// Cluster returns the cluster as part of a scenario file, or "" for the default cluster.
func Cluster(c lang.Cluster) string {
	var p page
	p.cluster(c)
	return p.String()
}
