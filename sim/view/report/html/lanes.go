package html

import (
	"slices"
	"strconv"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/story"
)

type (
	// lane is a row of the chart: the states of one thing over time.
	lane struct {
		Kind  story.LaneKind `json:"kind"`
		Name  string         `json:"name"`
		Spans []span         `json:"spans"`
	}
	span struct {
		From  micros `json:"from"`
		Until micros `json:"until"`
		Look  string `json:"look"`            // its class in the style sheet
		Means string `json:"means,omitempty"` // … and what the legend says about that
		Label string `json:"label,omitempty"` // the text inside it, if that is not Text
		Text  string `json:"text"`
		Seq   int    `json:"seq"`
	}
	// band is a period without a primary, which is shaded behind the lanes.
	band struct {
		From  micros `json:"from"`
		Until micros `json:"until"`
		Text  string `json:"text"`
	}
)

// late is the state of a pod that has been waiting for longer than usual.
const (
	late  story.State = "late"
	usual             = time.Minute
)

// stateText returns the meaning of a state in a kind of lane.
func stateText(kind story.LaneKind, state story.State) string {
	switch {
	case state == late:
		return "still waiting"
	case state == story.Apart && kind == story.NodeLane:
		return "cordoned"
	case state == story.Apart:
		return "not attached"
	case state == story.Broken && kind == story.LeaderLane:
		return "two leaders"
	case state == story.Broken && kind == story.PodLane:
		return "runs twice, or although deleted"
	case state == story.Broken:
		return "active fault"
	}
	return report.StateWord(state)
}

func lanesOf(w *story.World) []lane {
	all, lanes := []lane{}, w.Lanes()
	for i := range lanes {
		l := &lanes[i]
		told := lane{l.Kind, words.Printable(l.Name), []span{}}
		for _, sp := range overdue(l) {
			one := span{us(sp.From), us(min(sp.Until, w.Rec.Virtual)), "s-" + string(sp.State), stateText(l.Kind, sp.State), words.Printable(labelOf(l, &sp)), words.Printable(sp.Text), sp.Seq}
			if l.Kind == story.LeaderLane && sp.Term > 0 && sp.State != story.Broken {
				one.Look, one.Means = "term-"+strconv.FormatUint(sp.Term%2, 10), "" // successive terms look different
			}
			told.Spans = append(told.Spans, one)
		}
		all = append(all, told)
	}
	return all
}

// overdue returns the spans of a lane. If a pod waits for longer than usual, its span is split in two, so that it does not look like a normal start.
func overdue(l *story.Lane) []story.Span {
	if l.Kind != story.PodLane {
		return l.Spans
	}
	var all []story.Span
	for _, s := range l.Spans {
		if (s.State == story.Starting || s.State == story.Waiting) && s.Until-s.From > usual {
			start := s
			start.Until = s.From + usual
			all = append(all, start)
			s.From, s.State = start.Until, late
		}
		all = append(all, s)
	}
	return all
}

// labelOf returns the state of a pod in a word. Other spans show their text: the leader, the fault, or the place of a volume.
func labelOf(l *story.Lane, s *story.Span) string {
	if l.Kind == story.PodLane && s.State == story.Broken {
		return s.Short
	}
	if l.Kind == story.PodLane || l.Kind == story.LeaderLane && s.State == story.Broken {
		return stateText(l.Kind, s.State)
	}
	return ""
}

func bandsOf(rec *record.Recording) []band {
	all := []band{}
	for i := range rec.Failovers {
		f := &rec.Failovers[i]
		of := record.InCluster(report.Subject(f.Set, f.Part), f.Cluster)
		until, text := rec.Virtual, "no primary for "+of+" to the end"
		if next := nextFailover(rec.Failovers[i+1:], f); f.Recovered {
			until, text = f.At+f.Recovery, of+" without a primary for "+words.Span(f.Recovery)
		} else if next != nil && f.EndedBy == record.Overtaken {
			until, text = max(next.At, f.At), of+" loses its next primary before clients wrote again"
		} else if !f.Failed() {
			continue // it was stopped
		}
		all = append(all, band{us(f.At), us(until), words.Printable(text)})
	}
	return all
}

// nextFailover returns the first failover of the same part of a set as another, or nil.
func nextFailover(all []record.Failover, like *record.Failover) *record.Failover {
	i := slices.IndexFunc(all, func(f record.Failover) bool {
		return f.Cluster == like.Cluster && f.Set == like.Set && f.Part == like.Part
	})
	if i < 0 {
		return nil
	}
	return &all[i]
}
