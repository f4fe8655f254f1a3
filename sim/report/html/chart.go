package html

import (
	"math"
	"slices"
	"strconv"
	"time"

	"statefulsim/scenarios/words"
	"statefulsim/sim"
	"statefulsim/sim/report"
	"statefulsim/sim/story"
)

// rowHeight is the height of a lane in pixels. The style sheet has the same value.
const rowHeight = 22

// chart shows everything over time, in rows on a common time axis. Horizontal positions are percentages of the axis, so that the chart can be
// stretched without being drawn again.
type chart struct {
	Length  time.Duration // of the axis
	Height  int           // of all rows, in pixels
	Ticks   []tick
	Groups  []group
	Bands   []band
	Guides  []guide
	Signs   []legend // the legend of the marks
	Clients bool     // whether there are clients
	States  []legend
	Parting *mark // where the two runs diverge; nil for a single run or identical runs
}

// group is a heading with the rows below it.
type group struct {
	Title string
	Run   string // "A" or "B" for the heading of a run, which has no rows
	Y     int
	Rows  []row
}

// row is a lane of spans, marks or a client's requests.
type row struct {
	Name, Kind string
	Side       string // "A" or "B" if there are two runs
	Run, Y     int
	Height     int // in pixels
	Spans      []span
	Marks      []mark
	Client     *clientRow
}

// span is a period in a lane.
type span struct {
	X, Width string // in percent
	Class    string
	Label    string // the text inside it
	Text     string // the full description
	Seq      int
	Sign     bool // its state has a pattern as well as a colour
	Brief    bool // so short that it needs a line to be visible
	Tight    bool // no room for its label on paper or on a narrow screen
}

// mark is a sign at a time.
type mark struct {
	X, Kind, Text string
	Seq           int
	Y             int
}

// A band is a period shaded behind the lanes of a run. A guide is a line through them.
type (
	band  struct{ X, Width, Y, Height, Text string }
	guide struct{ X, Y, Height, Kind string }
)

// tick is a label on the axis.
type tick struct{ X, Text string }

// legend explains the look of a state.
type legend struct{ Class, Text string }

// groupTitles lists the kinds of lanes in display order.
var groupTitles = []struct {
	kind  story.LaneKind
	title string
}{
	{story.FaultLane, "Faults"}, {"client", "Clients"}, {story.LeaderLane, "Leader"},
	{story.PodLane, "Pods"}, {story.NodeLane, "Nodes"}, {story.VolumeLane, "Volumes"},
}

// newChart draws the stories on a common axis, which is as long as the longest of them.
func newChart(stories []*story.Story, clients [][]clientRow) *chart {
	c := &chart{}
	for _, s := range stories {
		c.Length = max(c.Length, s.Rec.Virtual, time.Millisecond)
	}
	seen, signs, top := map[legend]bool{}, map[story.MarkKind]bool{}, 0
	if len(stories) > 1 {
		for run, s := range stories {
			c.Groups = append(c.Groups, group{Title: nameOf(s.Rec.Scenario), Run: sides[run], Y: c.Height})
			c.Height += rowHeight
		}
		top = c.Height
	}
	c.rows(stories, clients, seen)
	for run, s := range stories {
		c.behind(s, run, top, len(stories) > 1)
		for _, m := range s.Marks {
			signs[m.Kind] = true
		}
		c.Clients = c.Clients || len(clients[run]) > 0
	}
	for _, st := range stateTexts {
		if l := (legend{"s-" + string(st.state), st.text}); seen[l] {
			c.States = append(c.States, l)
		}
	}
	for _, m := range markTexts {
		if signs[m.kind] {
			c.Signs = append(c.Signs, legend{string(m.kind), m.text})
		}
	}
	c.Ticks = ticks(c.Length)
	return c
}

// rows adds the lanes of all stories. If two runs have the same lane, their rows are adjacent.
func (c *chart) rows(stories []*story.Story, clients [][]clientRow, seen map[legend]bool) {
	var marks []row
	for run, s := range stories {
		if len(s.Marks) > 0 {
			marks = append(marks, row{Name: "What happens", Kind: "marks", Run: run, Marks: c.marks(s)})
		}
	}
	c.add("", paired(marks, len(stories)))
	for _, g := range groupTitles {
		var rows []row
		for run, s := range stories {
			if g.kind == "client" {
				for i := range clients[run] {
					rows = append(rows, row{Name: clients[run][i].Name, Kind: "client", Run: run, Client: &clients[run][i]})
				}
			}
			for i := range s.Lanes {
				if l := &s.Lanes[i]; l.Kind == g.kind {
					rows = append(rows, row{Name: words.Printable(l.Name), Kind: string(l.Kind), Run: run, Spans: c.spans(l, seen)})
				}
			}
		}
		c.add(g.title, paired(rows, len(stories)))
	}
}

// paired puts rows with the same name next to each other, if there are two runs, and labels each with its run.
func paired(rows []row, runs int) []row {
	if runs < 2 {
		return rows
	}
	var all []row
	for i := range rows {
		at := len(all)
		if other := slices.IndexFunc(all, func(r row) bool { return r.Name == rows[i].Name && r.Run != rows[i].Run }); other >= 0 {
			at = other + 1
		}
		rows[i].Side = sides[rows[i].Run]
		all = slices.Insert(all, at, rows[i])
	}
	return all
}

// add appends rows under a heading.
func (c *chart) add(title string, rows []row) {
	if len(rows) == 0 {
		return
	}
	g := group{Title: title, Y: c.Height}
	if title != "" {
		c.Height += rowHeight
	}
	for i := range rows {
		r := &rows[i]
		r.Y, r.Height = c.Height, rowHeight
		if r.Client != nil {
			r.Height = 2 * rowHeight
		}
		for _, m := range r.Marks {
			r.Height = max(r.Height, m.Y+rowHeight/2)
		}
		c.Height += r.Height
	}
	g.Rows = rows
	c.Groups = append(c.Groups, g)
}

// behind shades the failovers of a run, and draws lines where something breaks or recovers. For a single run they extend behind all rows from top on;
// for two runs, only behind the rows of this run.
func (c *chart) behind(s *story.Story, run, top int, beside bool) {
	if !beside {
		c.shade(s, top, c.Height-top)
		return
	}
	for _, g := range c.Groups {
		for i := range g.Rows {
			if r := &g.Rows[i]; r.Run == run {
				c.shade(s, r.Y, r.Height)
			}
		}
	}
}

func (c *chart) shade(s *story.Story, top, high int) {
	y, height := strconv.Itoa(top), strconv.Itoa(high)
	for i := range s.Rec.Failovers {
		f := &s.Rec.Failovers[i]
		of := report.Subject(f.Set, f.Part)
		until, text := s.Rec.Virtual, "no primary for "+of+" to the end"
		if next := nextFailover(s.Rec.Failovers[i+1:], f); f.Recovered {
			until, text = f.At+f.Recovery, of+" without a primary for "+words.Seconds(f.Recovery)
		} else if next != nil && f.EndedBy == sim.Overtaken {
			until, text = max(next.At, f.At), of+" loses its next primary before clients wrote again"
		} else if !f.Failed() {
			continue // it was stopped
		}
		c.Bands = append(c.Bands, band{c.share(f.At), c.share(until - f.At), y, height, words.Printable(text)})
	}
	for _, m := range s.Marks {
		if slices.Contains([]story.MarkKind{story.FaultMark, story.LossMark, story.RecoverMark, story.HealMark}, m.Kind) {
			c.Guides = append(c.Guides, guide{c.share(m.At), y, height, string(m.Kind)})
		}
	}
}

// nextFailover returns the first failover of the same part of a set as another, or nil.
func nextFailover(all []sim.Failover, like *sim.Failover) *sim.Failover {
	i := slices.IndexFunc(all, func(f sim.Failover) bool { return f.Set == like.Set && f.Part == like.Part })
	if i < 0 {
		return nil
	}
	return &all[i]
}

// share formats a time as a percentage of the axis.
func (c *chart) share(d time.Duration) string { return share(d, c.Length) }

func share(d, of time.Duration) string {
	percent := 100 * float64(d) / float64(of)
	return strconv.FormatFloat(math.Round(percent*1e4)/1e4, 'f', -1, 64) + "%"
}

// ticks divides an axis into six to twelve parts at round values.
func ticks(length time.Duration) (all []tick) {
	step := time.Millisecond
	for i := 0; length/step > 12; i++ {
		step = step * []time.Duration{2, 5, 2}[i%3] / []time.Duration{1, 2, 1}[i%3]
	}
	for at := time.Duration(0); at <= length*95/100; at += step {
		all = append(all, tick{share(at, length), words.Seconds(at)})
	}
	return all
}

// asked returns the events that the chart refers to.
func asked(s *story.Story) (seqs []int) {
	for i := range s.Lanes {
		for _, sp := range s.Lanes[i].Spans {
			seqs = append(seqs, sp.Seq)
		}
	}
	for _, m := range s.Marks {
		seqs = append(seqs, m.Seq)
	}
	for _, f := range s.Rec.Failovers {
		seqs = append(seqs, f.CauseSeq)
		for _, p := range f.Phases {
			seqs = append(seqs, p.Seq)
		}
	}
	return seqs
}

// sides are the names of two runs in a comparison.
var sides = [2]string{"A", "B"}

// longest returns the virtual length of the longest run.
func longest(recs []*sim.Recording) (d time.Duration) {
	for _, rec := range recs {
		d = max(d, rec.Virtual)
	}
	return d
}
