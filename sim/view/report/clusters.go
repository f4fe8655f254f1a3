package report

import (
	"slices"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/why"
)

// Link is what the link between two clusters has carried.
type Link struct {
	Between             [2]string `json:"between"`
	Bytes               int64     `json:"bytes"`               // in both directions
	Cost                float64   `json:"cost"`                // in dollars
	LongestQueueSeconds float64   `json:"longestQueueSeconds"` // the longest time that a message waited for bandwidth
}

func link(l record.Link) Link { return Link{l.Between, l.Bytes, l.Cost, l.LongestQueue.Seconds()} }

// LinkRows returns what each link between clusters has carried: its ends, the bytes, their cost, and the longest wait. It leaves out links without traffic.
func LinkRows(rec *record.Recording) (rows [][]string) {
	for _, l := range rec.Links {
		if l.Bytes > 0 {
			rows = append(rows, []string{words.And(l.Between[:]), words.Volume(l.Bytes), words.Dollars(l.Cost), words.Seconds(l.LongestQueue)})
		}
	}
	return rows
}

// links writes what the links between clusters have carried.
func (p *page) links(rec *record.Recording) {
	rows := LinkRows(rec)
	if len(rows) == 0 {
		return
	}
	t := &table{numbers: map[int]bool{1: true, 2: true, 3: true}}
	t.row("BETWEEN", "CARRIED", "COST", "LONGEST QUEUE")
	for _, row := range rows {
		t.row(row...)
	}
	p.heading("Links between clusters")
	p.table(t)
}

// actorOf returns who did something, after the name of its cluster if it has one.
func actorOf(e *record.Event) string { return joinedBy(": ", e.Cluster, e.Actor) }

// stuckAtEnd returns what is stuck at the end of a run. It leaves out clusters without power, which the story names.
func stuckAtEnd(rec *record.Recording) []why.Finding {
	return slices.DeleteFunc(why.Together(why.At(rec.Clocked(), rec.Virtual)), func(f why.Finding) bool { return rec.Powerless(f.Cluster, rec.Virtual) })
}

// subjectOf names what has lost its primary.
func subjectOf(f *record.Failover) string { return record.InCluster(Subject(f.Set, f.Part), f.Cluster) }
