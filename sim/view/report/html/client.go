package html

import (
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/requests"
)

// buckets is the number of parts into which a client's row is divided.
const buckets = 180

// client has the requests of a client over time.
type client struct {
	Name   string     `json:"name"`
	About  string     `json:"about"`
	Writes bool       `json:"writes"`
	Bars   [][5]int64 `json:"bars"` // by bucket: succeeded, failed, unknown, lost, and the median latency in microseconds
}

func clientsOf(rec *record.Recording) []client {
	all := []client{}
	for _, c := range requests.InBuckets(rec, 0, rec.Virtual, buckets) {
		does := " reads from "
		if c.Writes {
			does = " writes to "
		}
		one := client{words.Printable(c.Name), words.Printable(c.Name + does + c.Service), c.Writes, [][5]int64{}}
		for _, b := range c.Buckets {
			one.Bars = append(one.Bars, [5]int64{int64(b.OK), int64(b.Failed), int64(b.Unknown), int64(b.Lost), b.Median.Microseconds()})
		}
		all = append(all, one)
	}
	return all
}

// MarkFailing lets clients fail in the picture for as long as they do in the story.
func (f *Film) MarkFailing(rec *record.Recording, outages []narration.Outages) {
	for i := range f.Clients {
		c, periods := &rec.Scenario.Clients[i], [][2]micros{}
		for _, p := range outages[i].Failing() {
			if p.Until >= rec.Virtual { // the last picture shows it too
				p.Until = rec.Virtual + time.Microsecond
			}
			if c.Until > 0 && c.Until < rec.Virtual {
				p.Until = min(p.Until, c.Until)
			}
			if p.From = max(p.From, c.From); p.From < p.Until {
				periods = append(periods, [2]micros{us(p.From), us(p.Until)})
			}
		}
		f.Clients[i].Failing = periods
	}
	for _, c := range f.Clusters {
		c.Film.MarkFailing(rec, outages)
	}
}

// requestsOf returns the requests of clients in the order in which they ended. For a long run it returns none, because there would be too many to
// follow.
func requestsOf(rec *record.Recording) [][4]int64 {
	all := [][4]int64{}
	if len(rec.Requests) > mostMoving {
		return all
	}
	for i := range rec.Requests {
		r, ok := &rec.Requests[i], int64(0)
		if r.Outcome == invariants.Acknowledged {
			ok = 1
		}
		all = append(all, [4]int64{int64(r.Client), r.Until.Microseconds(), (r.Until - r.From).Microseconds(), ok})
	}
	return all
}
