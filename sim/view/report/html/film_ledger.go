package html

import (
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// filmLedger is a story.Ledger. Its times are in milliseconds, rounded up, and -1 is never.
type filmLedger struct {
	// For each write: when it landed, after the one before; when it was confirmed and when it was lost, after that; its client, log, author and key.
	Writes  [][7]int64 `json:"writes"`
	Logs    []filmLog  `json:"logs"`
	Authors []string   `json:"authors,omitempty"`
	Parted  bool       `json:"parted,omitempty"` // no member is meant to have all writes
}

type filmLog struct {
	Cluster string     `json:"cluster,omitempty"`
	Pod     string     `json:"pod"`
	Volume  string     `json:"volume,omitempty"`
	Author  int        `json:"author,omitempty"` // its pod's place in Authors, if it has one
	Used    []filmLife `json:"used"`
	Changes [][3]int64 `json:"changes"` // when, after the one before; the first write; and how many it gains from there, or below 0 drops
}

// filmLife is in microseconds, like the keys with which it must agree.
type filmLife struct {
	Node  string `json:"node"`
	From  micros `json:"at"`
	Until micros `json:"until,omitempty"` // 0 if it runs at the end
}

// mostWrites is how many writes of a database a film has, beyond the lost ones. Of more it has every second, third or so.
const mostWrites = 4000

// mostLogs is how many logs of a database it has. The writes of later ones land nowhere.
const mostLogs = 48

func millis(d time.Duration) int64 { return int64((d + time.Millisecond - 1) / time.Millisecond) }

func ledgersOf(rec *record.Recording, parted bool) (all []filmLedger) {
	for _, l := range story.Ledgers(rec) {
		f, keys := filmLedger{Logs: []filmLog{}, Parted: parted}, map[string]int64{}
		for _, pod := range l.Authors {
			f.Authors = append(f.Authors, words.Printable(pod))
		}
		every, numbers, before := (len(l.Writes)+mostWrites-1)/mostWrites, make([]int64, len(l.Writes)), int64(0)
		for i, w := range l.Writes {
			if numbers[i] = -1; i%every != 0 && w.Lost == story.Never {
				continue
			}
			landed := millis(w.Landed)
			after := func(at time.Duration) int64 {
				if at == story.Never {
					return -1
				}
				return max(millis(at)-landed, 0)
			}
			if _, known := keys[w.Key]; parted && !known {
				keys[w.Key] = int64(len(keys))
			}
			numbers[i] = int64(len(f.Writes))
			f.Writes, before = append(f.Writes, [7]int64{landed - before, after(w.Confirmed), after(w.Lost), int64(w.Client), int64(w.Log),
				int64(w.Author), keys[w.Key]}), landed
		}
		for i := range l.Logs[:min(len(l.Logs), mostLogs)] {
			log := logOf(&l.Logs[i], numbers)
			log.Author = max(slices.Index(l.Authors, record.InCluster(l.Logs[i].Pod, l.Logs[i].Cluster)), 0)
			f.Logs = append(f.Logs, log)
		}
		all = append(all, f)
	}
	return all
}

func logOf(l *story.Log, numbers []int64) filmLog {
	f := filmLog{Cluster: words.Printable(l.Cluster), Pod: words.Printable(l.Pod), Volume: words.Printable(l.Volume), Changes: [][3]int64{}}
	for _, life := range l.Used {
		one := filmLife{Node: words.Printable(life.Node), From: us(life.From)}
		if life.Ended > 0 {
			one.Until = us(life.Until)
		}
		f.Used = append(f.Used, one)
	}
	before := int64(0)
	for _, c := range l.Changes {
		n, at, sign := numbers[c.Write], millis(c.At), int64(1)
		if c.Dropped {
			sign = -1
		}
		switch last := len(f.Changes) - 1; {
		case n < 0:
		case last >= 0 && at == before && f.Changes[last][2]*sign > 0 && f.Changes[last][1]+f.Changes[last][2]*sign == n:
			f.Changes[last][2] += sign
		default:
			f.Changes, before = append(f.Changes, [3]int64{at - before, n, sign}), at
		}
	}
	return f
}
