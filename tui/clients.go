package tui

import (
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/requests"
)

// drawClients shows how clients fared. The counts are as of now; the charts cover the whole run, with the future faint.
func drawClients(v *view, width, height int) drawing {
	clients := v.wholeRun(max(width, 1))
	if len(clients) == 0 {
		return v.draw(wrap(piece{}, v.theme.styles.faint, "This scenario has no clients.", width), width, height)
	}
	each := max(1, (height-1)/len(clients)) // lines per client
	recent := requests.InBuckets(v.story.Rec, max(0, v.at-around), max(0, v.at)+1, 1)
	soFar := v.soFar()
	var rows []row
	for i := range clients {
		c := &chart{view: v, client: &clients[i], spec: i, width: width, soFar: soFar[i].Buckets[0]}
		rows = append(rows, c.rows(recent[i].Buckets[0], each)...)
	}
	if height > len(rows) {
		rows = append(rows, v.axis(width))
	}
	return v.draw(most(rows, height, v.theme.styles.faint), width, height)
}

// around is how far back the latencies shown go.
const around = 5 * time.Second

// chart is one client's part of the pane.
type chart struct {
	*view
	client *requests.Client
	spec   int // its index in the scenario and in the recording
	width  int
	soFar  requests.Bucket

	dated *losses // computed by datedLosses
}

// rows returns the client's lines, the most informative first if there are few.
func (c *chart) rows(recent requests.Bucket, most int) (rows []row) {
	failures, any := c.failures()
	apart := any && most >= 3
	head := c.head()
	now := c.now(recent)
	if most == 2 || most > 2 && head.cells()+now.cells()+3 <= c.width {
		head = append(append(head, gap(3)), now...)
		now = nil
	}
	rows = append(rows, head)
	if most > 1 {
		rows = append(rows, c.successes(!apart))
	}
	if apart {
		rows = append(rows, failures)
	}
	if now != nil && len(rows) < most {
		rows = append(rows, now)
	}
	rows = append(rows, c.lost(max(0, most-len(rows)-1))...)
	if most > len(rows)+1 {
		rows = append(rows, nil)
	}
	return rows
}

// head says what the client does, and how its requests have gone so far.
func (c *chart) head() row {
	styles := &c.theme.styles
	does := "reads"
	if c.client.Writes {
		does = "writes"
	}
	r := row{say(styles.title, short(c.client.Name, c.width/4)).of(inspect.Thing{Kind: "client", Name: c.client.Name})}
	if c.width >= 60 {
		r = append(r, say(styles.faint, " "+c.in(does)+" "+short(c.client.Service, c.width/4)))
	}
	r = append(r, gap(2), say(styles.good, count(c.soFar.OK)+" "+c.in("ok")))
	for _, n := range []struct {
		n          int
		what, sign string
		look       style
	}{{c.lostByNow(), "lost", lostSign, styles.bad}, {c.soFar.Failed, "failed", failedSign, styles.bad}, {c.soFar.Unknown, "unknown", unknownSign, styles.warn}} {
		if n.n > 0 {
			r = append(r, say(n.look, "  "+count(n.n)+" "+c.in(n.what)+" "+n.sign))
		}
	}
	return r
}

// lostByNow counts the acknowledged writes that are lost. The panes know them only at the end of the run.
// A lesson's picture may never get there, so it shows each loss when it happens.
func (c *chart) lostByNow() int {
	if c.picture && c.at < c.story.Rec.Virtual {
		return c.datedLosses().n
	}
	if c.at < c.story.Rec.Virtual {
		return 0
	}
	return c.soFar.Lost
}

// now summarizes the requests that ended recently.
func (c *chart) now(b requests.Bucket) row {
	styles := &c.theme.styles
	r := row{say(styles.faint, "last "+words.Span(around)+": ")}
	switch {
	case b == requests.Bucket{}:
		return append(r, say(styles.faint, "nothing"))
	case b.OK == 0:
		r = append(r, say(styles.bad, "nothing succeeded"))
	default:
		r = append(r, say(styles.plain, count(b.OK)+" ok, median "+took(b.Median)+", worst "+took(b.Worst)))
	}
	if n := b.Failed + b.Unknown; n > 0 {
		r = append(r, say(styles.bad, ", "+count(n)+" not"))
	}
	return r
}

// The signs for the results of requests.
const failedSign, unknownSign, lostSign = "x", "?", "!"

// successes draws how many requests succeeded. A full block means as many as the client's rate asks for. With all, failures are drawn too, because
// they have no line of their own.
func (c *chart) successes(all bool) row {
	styles := &c.theme.styles
	now, heights, out := c.column(), c.heights(), c.outageColumns()
	return strip(len(heights), func(x int) (string, style) {
		sign, look := heights[x], styles.good
		if failed, how := c.failure(x); all && failed != " " {
			sign, look = failed, how
		} else if x <= now && out[x] {
			sign, look = outageSign, styles.bad
		} else if x > now {
			look = styles.faint
		}
		if x == now {
			look.on, look.off = look.on+styles.cursor.on, styles.cursor.off
		}
		return sign, look
	})
}

// outageSign interrupts the bar. A short outage may fail no request, because clients try again.
const outageSign = "╳"

// outageColumns marks the columns in which the story has told of an outage of this client so far.
func (c *chart) outageColumns() []bool {
	out := make([]bool, len(c.client.Buckets))
	if c.spec >= len(c.outages) || len(out) == 0 {
		return out
	}
	column := func(at time.Duration) int { return columnOf(at, c.story.Rec.Virtual, len(out)) }
	for _, outage := range c.outages[c.spec].Failing() {
		for x := column(outage.From); outage.From <= c.at && x <= column(outage.Until); x++ {
			out[x] = true
		}
	}
	return out
}

// heights returns the block characters of the chart. If a column is too short to hold several requests, it shares its height with its neighbours. A
// request that ended slightly too late for its column leaves no gap.
func (c *chart) heights() (signs []string) {
	const enough = 3
	buckets := c.client.Buckets
	asked := c.story.Rec.Scenario.Clients[c.spec].Rate * c.story.Rec.Virtual.Seconds() / float64(max(len(buckets), 1)) // in a column
	together := 1
	for float64(together)*asked < enough && together < len(buckets) {
		together++
	}
	full := max(1, int(float64(together)*asked))
	for x := 0; x < len(buckets); x += together {
		some := buckets[x:min(x+together, len(buckets))]
		ok := 0
		for i := range some {
			ok += some[i].OK
		}
		if ok > 0 {
			ok++
		}
		sign := level(ok, max(1, full*len(some)/together))
		for range some {
			signs = append(signs, sign)
		}
	}
	return signs
}

// failures draws where requests failed, and reports whether any did.
func (c *chart) failures() (r row, any bool) {
	r = strip(len(c.client.Buckets), func(x int) (string, style) {
		sign, look := c.failure(x)
		any = any || sign != " "
		return sign, look
	})
	return r, any
}

// failure returns the sign for the failures in a column. The future is faint.
func (c *chart) failure(x int) (sign string, look style) {
	sign, look = c.worst(x)
	if sign != " " && x > c.column() {
		look = c.theme.styles.faint
	}
	return sign, look
}

// worst returns the sign for the worst result in a column.
func (c *chart) worst(x int) (sign string, look style) {
	b := &c.client.Buckets[x]
	switch styles := &c.theme.styles; {
	case b.Lost > 0 && c.showsLossAt(x):
		return lostSign, styles.bad
	case b.Failed > 0:
		return failedSign, styles.bad
	case b.Unknown > 0:
		return unknownSign, styles.warn
	}
	return " ", style{}
}

// lost lists the writes that were acknowledged to the client but are missing at the end.
func (c *chart) lost(n int) (rows []row) {
	if c.lostByNow() == 0 {
		return nil
	}
	for i := range c.story.Rec.Lost {
		if lost := &c.story.Rec.Lost[i]; lost.Client == c.spec {
			rows = append(rows, c.lostRow(lost))
		}
	}
	return most(rows, min(n, 4), c.theme.styles.faint)
}

func (c *chart) lostRow(lost *record.LostWrite) row {
	return row{say(c.theme.styles.bad, lostSign+" lost: "+withoutDefault(lost.Key)+" = "+lost.Value), say(c.theme.styles.faint, "  acknowledged at "+c.clock(lost.At))}
}

// column returns the column of the current instant in the charts.
func (c *chart) column() int { return columnOf(c.at, c.story.Rec.Virtual, len(c.client.Buckets)) }

func columnOf(at, end time.Duration, width int) int {
	if end <= 0 || width <= 0 {
		return 0
	}
	return min(int(float64(at)/float64(end)*float64(width)), width-1)
}

// axis draws the time axis below the charts, with the current instant marked.
func (v *view) axis(width int) row {
	styles := &v.theme.styles
	end := v.story.Rec.Virtual
	text := v.clock(v.at)
	x := columnOf(v.at, end, width)
	mark := piece{text: "▲ " + text, cells: cells(text) + 2, style: styles.strong}
	if x+mark.cells > width {
		mark.text, x = text+" ▲", max(0, x-cells(text)-1)
	}
	left, right := say(styles.faint, "0"), say(styles.faint, v.clock(end))
	var r row
	if x > left.cells {
		r = append(r, left)
	}
	r = append(r, gap(x-r.cells()), mark)
	if room := width - r.cells() - right.cells; room > 0 {
		r = append(r, gap(room), right)
	}
	return r
}

// losses says how many of the client's writes are lost by now, and when the newest of them was acknowledged.
type losses struct {
	n      int
	newest time.Duration
}

func (c *chart) datedLosses() losses {
	if c.dated != nil {
		return *c.dated
	}
	var lost losses
	for i := range c.ledgers {
		for _, w := range c.ledgers[i].Writes {
			if w.Client == c.spec && w.Lost <= c.at {
				lost = losses{lost.n + 1, max(lost.newest, w.Confirmed)}
			}
		}
	}
	c.dated = &lost
	return lost
}

// showsLossAt reports whether the writes of a column that end up lost are lost by now.
func (c *chart) showsLossAt(x int) bool {
	if !c.picture || c.at >= c.story.Rec.Virtual {
		return c.lostByNow() > 0
	}
	lost := c.datedLosses()
	return lost.n > 0 && x <= columnOf(lost.newest, c.story.Rec.Virtual, len(c.client.Buckets))
}
