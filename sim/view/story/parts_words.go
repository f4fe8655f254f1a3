package story

import (
	"cmp"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

var partWords = map[string]struct{ part, leader string }{
	"kafka": {"partition", "leader"}, "elasticsearch": {"shard", "primary"}, "opensearch": {"shard", "primary"}, "redis-cluster": {"slot range", "primary"},
	"cockroachdb": {"range", "leaseholder"}, "rabbitmq": {"queue", "leader"}, "nats": {"stream", "leader"}, "shards": {"shard", "owner"},
}

// PartWord returns what the users of a database call a part of its data: "partition".
func PartWord(p lang.Process) string { return cmp.Or(partWords[p.Name()].part, "part") }

// ShortPartWord returns the word that stands before the name of a part. The name of a slot range says that it has slots.
func ShortPartWord(p lang.Process) string {
	if p.Name() == "redis-cluster" {
		return "range"
	}
	return PartWord(p)
}

// HasKeys reports whether the data of a database has keys. Messages in queues and streams have none.
func HasKeys(p lang.Process) bool { return p.Name() != "rabbitmq" && p.Name() != "nats" }

// LeaderWord returns what they call the copy of a part that takes the writes.
func LeaderWord(p lang.Process) string { return cmp.Or(partWords[p.Name()].leader, "leader") }

// Count words a number of parts: "30 partitions".
func (d *Data) Count(n int) string { return words.Count(n, PartWord(d.Runs)) }

// Summary sums up the parts: "30 partitions: 10 offline, 20 degraded".
func (d *Data) Summary() string {
	var counts []string
	for health := Offline; health > Intact; health-- {
		if n := d.Counts[health]; n > 0 {
			counts = append(counts, words.Thousands(n)+" "+health.String())
		}
	}
	if counts == nil {
		return d.Count(len(d.Parts)) + ", all copies in sync"
	}
	return d.Count(len(d.Parts)) + ": " + strings.Join(counts, ", ")
}

// Share says what a member leads and keeps: "leads 10, keeps 30 (2 behind)". It is "" for nil.
func (h *Holder) Share() string {
	if h == nil {
		return ""
	}
	if !h.Runs {
		return words.Thousands(h.Counts[Away]) + words.Plural(h.Counts[Away], " copy", " copies") + " away"
	}
	text := "leads " + words.Thousands(h.Counts[Leading]) + ", keeps " + words.Thousands(h.Counts[Leading]+h.Counts[InSync]+h.Counts[Behind])
	if n := h.Counts[Behind]; n > 0 {
		text += " (" + words.Thousands(n) + " behind)"
	}
	return text
}

// lines sums up the parts, and describes the worst of those that are not intact.
func (d *Data) lines() []string {
	const most = 6
	lines, ailments := []string{d.Summary()}, d.Ailments()
	for i := range ailments[:min(len(ailments), most)] {
		lines = append(lines, ailments[i].String())
	}
	return lines
}
