package parser

import (
	"net/url"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// read fills in the scenario from the root of its file. It reads the parts in the order of their dependencies, not in that of the file.
func (r *reader) read(root *source.Node) {
	if !r.fits(root, &lang.ScenarioForm) {
		return
	}
	s := r.scenario
	s.Name = source.Stem(s.File)
	if n := root.Get("name"); n != nil {
		s.Name = r.Name(n, "a scenario")
	}
	s.Name = words.Printable(s.Name)
	r.readAbout(root)
	s.Served = r.Bool(root.Get("served"))
	s.Endpoints = r.Bool(root.Get("endpoints"))
	r.Session = s.Served
	r.readFor(root)
	if n := root.Get("planned"); n != nil {
		s.Planned = r.PositiveDuration(n)
	}
	r.readBegins(root.Get("begins"))
	r.Files = root.Get("files")
	r.readKubernetes(root.Get("kubernetes"))
	r.readClusters(root)
	steps := r.stepsOf(root)
	r.foresee(steps)
	r.openIfServed(root)
	r.readDefinitions(root)
	r.readAllRuns(root)
	r.checkFollows(root)
	r.readClients(root.Get("clients"))
	r.readLatencies(root.Get("latencies"))
	r.readSteps(steps)
	r.readDrill(root.Get("drill"))
	r.readAlerts(root)
	r.readExpectations(root.Get("expect"))
	r.readBreaks(root.Get("breaks"))
	s.Moments = r.pauses(root.Get("moments"), "moments")
	r.readLesson(root.Get("lesson"))
	r.eachCluster(root, func(*source.Node) {
		r.warnOfSnapshots()
		r.warnOfStrangers()
	})
	if s.Warnings = r.Warnings; r.sites != nil {
		s.Warnings = withoutRepeats(s.Warnings)
	}
}

// readManifests reads the objects that a cluster has from the beginning.
func (r *reader) readManifests(n *source.Node) {
	s := r.scenario
	r.Read(n)
	s.Objects, s.Others, s.Autoscaled = r.Objects, r.Others, r.Autoscaled
	r.known.partial = r.Partial
	r.known.collect(s)
	for _, m := range r.Mistaken {
		r.known.manifest(m, m.Object.GetNamespace())
	}
}

// readDefinitions completes the custom kinds. They are the same for all clusters, though each has only its own definitions.
func (r *reader) readDefinitions(root *source.Node) {
	r.eachCluster(root, func(*source.Node) {
		r.ReadDefinitions()
		r.scenario.Others = r.Others
	})
	r.SettleKinds()
	r.scenario.Defined, r.scenario.Derived = r.Custom.Defined, r.Custom.Derived
	r.eachCluster(root, func(*source.Node) { r.known.define(r.scenario) })
}

// readAbout reads the description of a scenario and its length.
func (r *reader) readAbout(root *source.Node) {
	s := r.scenario
	s.Title, s.Why = r.Line(root.Get("title")), r.Paragraphs(root.Get("why"))
	if n := root.Get("teaches"); n != nil {
		if s.Teaches = r.Text(n); !slices.Contains(lang.Topics, s.Teaches) {
			r.Wrong(n, words.Quoted(s.Teaches)+" is not a topic", words.Suggest(s.Teaches, lang.Topics))
		}
	}
	for _, n := range r.List(root.Get("links"), "links") {
		s.Links = append(s.Links, r.link(n))
	}
}

// link reads an https address.
func (r *reader) link(n *source.Node) string {
	link, err := url.Parse(r.Text(n))
	if err != nil || link.Scheme != "https" || link.Host == "" || strings.ContainsFunc(n.Text, words.Unprintable) {
		r.Wrong(n, words.Quoted(n.Text)+" is not a link", "use an address that begins with https://")
	}
	return n.Text
}

func (r *reader) readFor(root *source.Node) {
	n := root.Get("for")
	if n == nil {
		r.Wrong(root, "the scenario has no length", "add for: 90s")
		return
	}
	r.scenario.For = r.PositiveDuration(n)
	if v := root.Get("recovers"); v != nil {
		r.scenario.Recovers = r.PositiveDuration(v)
	}
}

func (r *reader) readLatencies(n *source.Node) {
	if !r.Mapping(n, "the table of latencies", lang.HopNames()...) {
		return
	}
	r.scenario.Latencies = make(map[string]lang.Distribution, len(n.Keys))
	for i, k := range n.Keys {
		r.scenario.Latencies[k.Name] = r.distribution(n.Values[i])
	}
}

// distribution parses the output of Distribution.String.
func (r *reader) distribution(n *source.Node) lang.Distribution {
	if n.Kind != source.Mapping {
		return lang.Constant(r.latency(n))
	}
	if n.Get("min") != nil || n.Get("max") != nil {
		return lang.Uniform(r.bounds(n, "min", "max"))
	}
	return lang.LogNormal(r.bounds(n, "median", "p99"))
}

// bounds reads the two values of a distribution. The second must not be below the first.
func (r *reader) bounds(n *source.Node, low, high string) (time.Duration, time.Duration) {
	const cure = "write 3s, {min: 2s, max: 6s} or {median: 3ms, p99: 20ms}"
	if first, second := n.Get(low), n.Get(high); first == nil || second == nil || len(n.Keys) != 2 {
		r.Wrong(n, "this is not a distribution", cure)
		return 1, 1
	}
	a, b := r.latency(n.Get(low)), r.latency(n.Get(high))
	if a > b {
		r.Wrong(n, low+" is above "+high, "")
		return 1, 1
	}
	return a, b
}

// latency reads a duration that a hop can take.
func (r *reader) latency(n *source.Node) time.Duration {
	d := r.PositiveDuration(n)
	if d > lang.MaxLatency {
		r.Wrong(n, "a latency of "+d.String()+" is not possible", "use 1ns to "+lang.MaxLatency.String())
	}
	return min(max(d, 1), lang.MaxLatency)
}
