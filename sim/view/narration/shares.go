package narration

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// nearlyAll is the share of the keys from which an outage counts as that of the whole database. A client may not have tried the rest in time.
const nearlyAll = 0.95

// gapsByPart returns the outages of a client whose database cuts its data into parts. Parts that fail and return together are one outage, with the
// share of the keys that they hold. It reports false for any other database.
func (t *teller) gapsByPart(who audience, client int, requests []record.Request) (all []outage, divided bool) {
	elsewhere := func(r record.Request) bool { return r.Part != requests[0].Part }
	if !slices.ContainsFunc(requests, elsewhere) { // also a client that keeps to one part: all its requests share one fate
		return nil, false
	}
	var names []string
	byPart := map[string][]record.Request{}
	for _, r := range requests {
		if byPart[r.Part] == nil {
			names = append(names, r.Part)
		}
		byPart[r.Part] = append(byPart[r.Part], r)
	}
	if len(byPart[""]) > 0 && !t.begun(byPart[""][len(byPart[""])-1].Until) { // requests from before the database had a map
		t.waited[client] = true
		names = slices.DeleteFunc(names, func(name string) bool { return name == "" })
	}
	var gaps []outage
	for _, name := range names {
		for _, gap := range t.gaps(who, client, byPart[name]) {
			gap.parts = []string{name}
			gaps = append(gaps, gap)
		}
	}
	between := time.Duration(float64(len(names)) / t.Rec.Scenario.Clients[client].Rate * float64(time.Second)) // two requests for one part
	for _, o := range together(gaps, between) {
		if o.share = shareOf(&o, requests); o.share > 0 && !o.open && o.failed > 0 && o.failed <= len(o.parts) {
			o.until = lastWait(&o, requests)
		}
		all = append(all, o)
	}
	slices.SortStableFunc(all, func(a, b outage) int { return cmp.Compare(a.from, b.from) })
	return flickering(withoutSlight(whole(all))), true
}

// together joins the gaps of parts that end at nearly the same time. A client learns that a part is back only with its next request for it, so the
// first success is closest to the truth.
func together(gaps []outage, between time.Duration) (all []outage) {
	slices.SortStableFunc(gaps, func(a, b outage) int { return cmp.Compare(a.until, b.until) })
	for _, gap := range gaps {
		at := slices.IndexFunc(all, func(o outage) bool {
			return o.open == gap.open && gap.from < o.until && gap.until-o.until <= max(3*time.Second, 6*between) &&
				(gap.from-o.from).Abs() <= max(5*time.Second, 6*between, (o.until-o.from)/5)
		})
		if at < 0 {
			all = append(all, gap)
			continue
		}
		o := &all[at]
		o.from, o.failed, o.first = min(o.from, gap.from), o.failed+gap.failed, o.first && gap.first
		if !slices.Contains(o.parts, gap.parts[0]) {
			o.parts = append(o.parts, gap.parts[0])
		}
	}
	return all
}

// shareOf returns which share of the keys an outage has hit, among the parts that the client tried in that time. It returns 0 for nearly all, and if
// no part served it meanwhile.
func shareOf(o *outage, requests []record.Request) float64 {
	const brief = 4 * time.Second
	counts, tried, served := map[string]bool{}, map[string]bool{}, false
	for _, r := range requests {
		during := r.From >= o.from && r.From < o.until-brief/2 // a later one may have waited too briefly to count
		if r.Part != "" && (during || o.until-o.from < brief || slices.Contains(o.parts, r.Part)) {
			counts[r.Part] = true
		}
		if during && r.From >= o.from+noticeable {
			tried[r.Part], served = true, served || r.Outcome == invariants.Acknowledged && r.Until < o.until-noticeable
		}
	}
	hit, all := 0, 0
	for part := range counts {
		if all += keysIn(part); slices.Contains(o.parts, part) {
			hit += keysIn(part)
		}
	}
	if share := float64(hit) / float64(max(all, 1)); share < nearlyAll && (served || len(tried) < 2) {
		return share
	}
	return 0
}

// lastWait returns when the last request ended that an outage has hit. If each of its parts failed only once, the time until the client asked for
// that part again says nothing.
func lastWait(o *outage, requests []record.Request) (until time.Duration) {
	for _, r := range requests {
		hit := r.Outcome != invariants.Acknowledged || r.Until-r.From >= noticeable
		if hit && o.from <= r.Until && r.Until <= o.until && slices.Contains(o.parts, r.Part) {
			until = max(until, r.Until)
		}
	}
	return max(until, o.from)
}

// weight is how long an outage would be if it had hit all keys.
func (o *outage) weight() time.Duration {
	return time.Duration(cmp.Or(o.share, 1) * float64(o.until-o.from))
}

// withoutSlight leaves out the stragglers of a real outage: a few keys for a few seconds.
func withoutSlight(all []outage) []outage {
	slight := func(o outage) bool { return o.share > 0 && !o.open && o.weight() < noticeable }
	if heavy := slices.DeleteFunc(slices.Clone(all), slight); len(heavy) > 0 {
		return heavy
	}
	return all
}

// bounds matches the end of the name of a part that is a range: "users 1-1000".
var bounds = lazy.Regexp(` (\d+)-(\d+)$`)

// keysIn returns the size of a part in proportion to the others. Keys are spread evenly over parts that are not ranges.
func keysIn(part string) int {
	ends := bounds.FindStringSubmatch(part)
	if ends == nil {
		return 1
	}
	first, _ := strconv.Atoi(ends[1])
	last, _ := strconv.Atoi(ends[2])
	return last - first + 1
}

// whole drops the outages of some parts that fall within an outage of all, and joins outages of all that overlap.
func whole(all []outage) (kept []outage) {
	for _, o := range all {
		if n := len(kept) - 1; n >= 0 && o.share == 0 && kept[n].share == 0 && o.from <= kept[n].until {
			kept[n].until, kept[n].open, kept[n].failed = max(kept[n].until, o.until), kept[n].open || o.open, kept[n].failed+o.failed
		} else if !slices.ContainsFunc(all, func(w outage) bool {
			return o.share > 0 && w.share == 0 && w.from <= o.from+noticeable && o.until <= w.until+noticeable
		}) {
			kept = append(kept, o)
		}
	}
	return kept
}

// flickering joins the outages of other keys that overlap during a longer one. They come from a client that drops its connection at every error,
// and then meets dead pods in the Service: all its requests fail on and off.
func flickering(all []outage) (kept []outage) {
	for _, o := range all {
		n := len(kept) - 1
		base := slices.IndexFunc(kept, func(b outage) bool { return b.share > 0 && b.from < o.from && o.until < b.until })
		if base >= 0 && base < n && o.from < kept[n].until {
			last := &kept[n]
			last.kind, last.share, last.until, last.failed = patchy, 0, max(last.until, o.until), last.failed+o.failed
			continue
		}
		kept = append(kept, o)
	}
	return kept
}

// outlast lets the outages that a client had when it stopped go on for as long as the database was short.
func (t *teller) outlast(all []outage, who audience) {
	for i := range all {
		for _, s := range t.shortages {
			if o := &all[i]; o.open && s.name == who.set && s.health == record.Unwritable && s.from < o.until && o.until <= s.until && o.until < t.Rec.Virtual {
				o.until, o.open = s.until, s.open
			}
		}
	}
}

// percent words a share: "30%".
func percent(share float64) string { return fmt.Sprintf("%.0f%%", max(1, math.Round(100*share))) }

// ofShares words outages of which some hit only a part of the keys. Slight ones do not count beside a heavy one.
func ofShares(all []outage) availability {
	if open := slices.DeleteFunc(slices.Clone(all), func(o outage) bool { return !o.open }); len(open) > 0 {
		all = open
	}
	worst := slices.MaxFunc(all, func(a, b outage) int { return cmp.Compare(a.weight(), b.weight()) })
	heavy := slices.DeleteFunc(slices.Clone(all), func(o outage) bool { return o.weight() < worst.weight()/4 && !o.open })
	if !slices.ContainsFunc(heavy, func(o outage) bool { return o.share > 0 }) {
		return ofOutages(heavy)
	}
	var sum, until time.Duration
	most, open := 0.0, false
	for _, o := range heavy {
		sum, until = sum+max(0, o.until-max(o.from, until)), max(until, o.until)
		at := 0.0
		for _, other := range heavy {
			if other.from < o.until && o.until <= other.until {
				at += cmp.Or(other.share, 1)
			}
		}
		most, open = max(most, min(at, 1)), open || o.open
	}
	share, done := percent(most), map[bool]string{true: "written", false: "read"}[worst.writes]
	if most >= nearlyAll {
		share = "Some or all"
	} else if len(heavy) > 1 && !open {
		share = "Up to " + share
	}
	text := share + " of the " + worst.unit + " of " + worst.called + " could not be " + done + " for " + words.Span(sum)
	if open {
		text = share + " of the " + worst.unit + " of " + worst.called + " still cannot be " + done + " after " + words.Span(sum)
	}
	tone := toneOf(sum, open)
	return availability{fact{tone: tone, text: text}, Figure{downtime, lasting(sum, open) + ", " + percent(most) + " of " + worst.unit, tone}}
}
