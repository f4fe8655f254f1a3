package report

import (
	"strconv"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

func (p *page) clients(all []record.ClientResult) {
	if len(all) == 0 {
		return
	}
	p.heading("Clients")
	t := &table{numbers: map[int]bool{1: true, 2: true, 3: true, 4: true}}
	t.row("NAME", "ACKNOWLEDGED", "FAILED", "UNKNOWN", "LOST")
	for _, c := range all {
		t.row(c.Name, words.Thousands(c.Acknowledged), words.Thousands(c.Failed), words.Thousands(c.Unknown), words.Thousands(c.Lost))
	}
	p.table(t)
}

func (p *page) pods(rec *record.Recording) {
	all := rec.Pods
	if len(all) == 0 {
		return
	}
	p.heading("Pods at the end")
	t := &table{numbers: map[int]bool{3: true}}
	t.row("NAME", "READY", "STATUS", "RESTARTS", "NODE", "ZONE", "ROLE", "VOLUME")
	for i := range all {
		s := &all[i]
		t.row(record.InCluster(trace.Name(s.Namespace, s.Name), s.Cluster), map[bool]string{true: "yes", false: "no"}[s.Ready], story.StatusAtEnd(rec, s), strconv.Itoa(int(s.Restarts)), s.Node, s.Zone, s.Role, s.Volume)
	}
	p.table(t)
}

func (p *page) expectations(title string, all []record.Outcome) {
	if len(all) == 0 {
		return
	}
	p.heading(title)
	for _, o := range all {
		switch {
		case o.Passed:
			p.put(plain("  "), good("ok      "), plain(o.Name))
			continue
		case o.Open:
			p.put(plain("  "), plain("open    "), plain(o.Name+", not decided when the run was interrupted"))
			continue
		}
		p.put(plain("  "), bad("FAILED  "), plain(o.Name+", decided at "+p.instant(o.At)))
		if o.Message != "" {
			p.put(plain("          "), plain(seen(&o)+p.message(o.Message, o.Timed)))
		}
	}
}

// seen introduces the message of a failed expectation.
func seen(o *record.Outcome) string {
	if o.Once { // it begins with its instant
		return "seen "
	}
	return "seen: "
}

func (p *page) violations(rec *record.Recording, title string, all []record.Violation) {
	if len(all) == 0 {
		return
	}
	p.heading(title)
	const inFull = 5 // of an invariant in a row, such as many missing writes at the end
	told, left := 0, 0
	for i := 0; i < len(all); {
		v, n := all[i], i
		for n < len(all) && all[n].Invariant == v.Invariant && all[n].Message == v.Message && all[n].Cluster == v.Cluster {
			n++
		}
		again := ""
		if n-i > 1 {
			again = " and " + words.Count(n-i-1, "more time") + " until " + p.instant(all[n-1].At)
		}
		p.put(plain("  "), bad(v.Invariant), plain(record.InCluster("", v.Cluster)+" at "+p.instant(v.At)+again))
		p.put(plain("    "), plain(p.message(v.Message, v.Timed)))
		if v.Why != "" {
			p.put(plain("    "), faint(v.Why))
		}
		if cause := zeroGrace(rec, &v); cause != "" {
			p.put(plain("    "), plain(cause))
		}
		i = n
		for told++; told >= inFull && i < len(all) && all[i].Invariant == v.Invariant; i++ {
			left++
		}
		if left > 0 {
			when := " at that time"
			if last := all[i-1].At; last != v.At {
				when = " until " + p.instant(last)
			}
			p.put(faint("  … and " + words.Thousands(left) + " more of " + v.Invariant + when + "; --format json lists them all"))
		}
		if left > 0 || i < len(all) && all[i].Invariant != v.Invariant {
			told, left = 0, 0
		}
	}
}
