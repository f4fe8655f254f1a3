package parser

import (
	"cmp"
	"maps"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

func (r *reader) readClients(n *source.Node) {
	for _, item := range r.List(n, "clients") {
		if !r.fits(item, &lang.ClientForm) {
			continue
		}
		var c lang.Client
		r.inside(r.clusterNamed(item.Get("in")), func() { c = r.client(item) })
		if slices.Contains(r.known.clients, c.Name) {
			r.Wrong(item.Get("name"), "two clients are named "+words.Quoted(c.Name), "give each a different name")
			continue
		}
		r.scenario.Clients = append(r.scenario.Clients, c)
		r.known.clients = append(r.known.clients, c.Name)
	}
}

func (r *reader) client(n *source.Node) lang.Client {
	namespace, service := lang.CutNamespace(cmp.Or(n.TextAt("writes"), n.TextAt("reads")))
	c := r.scenario.ClientOf(cmp.Or(namespace, n.TextAt("namespace"), lang.DefaultClient.Namespace), service)
	c.Pos = n.Pos()
	if v := r.Required(n, "a client", "name", "name: writer"); v != nil {
		c.Name = r.Name(v, "a client")
	}
	lang.ReadOptions(&r.Decoder, n, lang.ClientOptions, &c)
	if v := n.Get("zone"); v != nil {
		if problem, cure := r.known.missing("zone", c.Zone, r.known.zones); problem != "" {
			r.Wrong(v, problem, cure)
		}
	}
	if v := n.Get("deployment"); v != nil {
		if problem, cure := r.known.missing("Deployment", c.Deployment, slices.Sorted(maps.Keys(r.known.others["Deployment"]))); problem != "" {
			r.Wrong(v, problem, cure)
		}
	}
	r.usedService(n, &c)
	r.fallback(n, &c)
	r.needsParts(n)
	r.clientTimes(n, &c)
	r.consistency(n.Get("consistency"), &c)
	return c
}

// usedService reads which Service a client uses, and whether it reads or writes.
func (r *reader) usedService(n *source.Node, c *lang.Client) {
	writes, reads := n.Get("writes"), n.Get("reads")
	service := writes
	switch {
	case writes != nil && reads != nil:
		r.Wrong(reads, "a client cannot both read and write", "define two clients")
	case writes == nil && reads == nil:
		r.Wrong(n, "the client needs the name of a Service", "writes: SERVICE or reads: SERVICE")
		return
	case writes == nil:
		service = reads
	}
	c.Writes, c.Service = writes != nil, r.Text(service)
	if namespace, name := lang.CutNamespace(c.Service); namespace != "" {
		if v := n.Get("namespace"); v != nil && c.Namespace != namespace {
			r.Wrong(v, "the name of the Service has another namespace: "+words.Quoted(namespace), "remove one of them")
		}
		c.Namespace, c.Service = namespace, name
	}
	if c.Stale && c.Writes {
		r.Wrong(n.Get("stale"), "stale has no effect on a client that writes", "remove it")
	}
	if c.Deletes && !c.Writes {
		r.Wrong(n.Get("deletes"), "deletes has no effect on a client that reads", "use writes: SERVICE")
	}
	if c.Watches && (c.Writes || c.Stale) {
		r.Wrong(n.Get("watches"), "watches goes only with reads, without stale", "define a client of its own for it")
	}
	if problem, cure := r.served(c); problem != "" {
		r.Wrong(service, problem, cure)
	}
}

// clientTimes rejects a client that would never run.
func (r *reader) clientTimes(n *source.Node, c *lang.Client) {
	if c.From >= r.scenario.For && c.From > 0 && r.bounded() {
		r.Wrong(n.Get("from"), "the client begins after the end of the run, which is at "+r.scenario.For.String(), "")
	}
	if c.Until <= c.From && c.Until > 0 {
		r.Wrong(n.Get("until"), "the client ends before it begins", "until is a time from the start of the run, and must be after from")
	}
}

// consistency checks that a database of the scenario knows the client's consistency level.
func (r *reader) consistency(n *source.Node, c *lang.Client) {
	var known []string
	for _, set := range slices.Sorted(maps.Keys(r.scenario.Runs)) {
		if r.scenario.Runs[set].Is().Name == "" {
			return // that is reported, and it may be meant to have levels
		}
		known = append(known, r.scenario.Runs[set].Levels()...)
	}
	switch {
	case n == nil || slices.Contains(known, c.Consistency):
	case len(known) == 0:
		r.Wrong(n, "no database under runs has consistency levels", "remove it")
	default:
		r.Wrong(n, "unknown consistency level "+words.Quoted(c.Consistency), words.Suggest(c.Consistency, slices.Compact(known)))
	}
}
