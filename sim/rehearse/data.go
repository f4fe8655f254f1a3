package rehearse

import (
	"fmt"
	"path"
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/invariants"
)

// Loss is the data that did not come back.
type Loss struct {
	Known      bool     `json:"known"`            // whether clients wrote anything to a database before the disaster, so that a loss would show
	Writes     int      `json:"writes"`           // how many writes were acknowledged before the disaster, and are missing at the end
	Span       Seconds  `json:"spanSeconds"`      // from the recovery point to the disaster; 0 if no write is missing
	Point      Seconds  `json:"pointSeconds"`     // the recovery point: the newest write that is back together with all before it
	Everything bool     `json:"everything"`       // none of the writes is back
	Tables     []string `json:"tables,omitempty"` // tables of which nothing is back, although others have later writes
	Later      int      `json:"writesAfter"`      // how many writes were acknowledged after the disaster, and are missing at the end
	Of         int      `json:"acknowledgedBy"`   // how many writes were acknowledged before the disaster

	OnDisk int `json:"onDisk,omitempty"` // how many of the missing writes are still on a disk, but no member of the database can serve them
}

// lossAt returns what a disaster at this time has cost. A write counts as lost if it was acknowledged, but no member of the database can serve
// it at the end.
func lossAt(rec *sim.Recording, disaster time.Duration) Loss {
	p := measure.RecoveryPointOf(rec, disaster)
	return Loss{
		Known: p.Of > 0, Of: p.Of, Writes: p.Missing, Everything: p.Of > 0 && p.Missing == p.Of,
		Point: Seconds(p.At), Span: Seconds(disaster - p.At), Tables: p.Tables, Later: p.Later, OnDisk: p.OnDisk,
	}
}

// mostWrong is how many wrong values a report names.
const mostWrong = 5

// value is what a register held at some time.
type value struct{ register, value string }

// wrongData returns what clients read after the disaster although no client had written it there, or although it was deleted before.
func wrongData(rec *sim.Recording, disaster time.Duration) (wrong []string) {
	written, empty := writtenBefore(rec, disaster)
	told := map[value]bool{}
	more := 0
	for i := range rec.History {
		op := &rec.History[i]
		v := value{op.Key, op.Value}
		if op.Write || op.Outcome != invariants.Acknowledged || op.Return <= disaster || op.Value == "" || told[v] {
			continue
		}
		at, known := written.of(v)
		if known && at >= empty[op.Key] {
			continue
		}
		why := "which no client had written there"
		if known {
			why = "which had been deleted"
		}
		if told[v] = true; len(wrong) == mostWrong {
			more++
			continue
		}
		wrong = append(wrong, fmt.Sprintf("client %s read %s=%s at %s, %s", rec.Scenario.Clients[op.Client].Name, op.Key, op.Value, words.Instant(op.Return), why))
	}
	if more > 0 {
		wrong = append(wrong, "and "+words.Count(more, "other value"))
	}
	return wrong
}

// writings are the values that clients have written, with the time of the acknowledgement.
type writings struct {
	at    map[value]time.Duration
	moved map[string][]string // for each set to which a Service has led clients, the sets that they used before
}

// of returns when a value was written to a register, or to the same register of a set that clients used before.
func (w *writings) of(v value) (at time.Duration, known bool) {
	if at, known = w.at[v]; known {
		return at, true
	}
	set, key := path.Split(v.register)
	for _, before := range w.moved[set] {
		if at, known = w.at[value{before + key, v.value}]; known {
			return at, true
		}
	}
	return 0, false
}

// writtenBefore returns what clients have written, and when they last found each register empty before the disaster.
func writtenBefore(rec *sim.Recording, disaster time.Duration) (written writings, empty map[string]time.Duration) {
	written, empty = writings{map[value]time.Duration{}, map[string][]string{}}, map[string]time.Duration{}
	last := map[int]string{} // the set that each client used last
	for i := range rec.History {
		op := &rec.History[i]
		if set, _ := path.Split(op.Key); last[op.Client] != set {
			if before := last[op.Client]; before != "" {
				for _, from := range append([]string{before}, written.moved[before]...) {
					if from != set && !slices.Contains(written.moved[set], from) {
						written.moved[set] = append(written.moved[set], from)
					}
				}
			}
			last[op.Client] = set
		}
		switch {
		case op.Write && op.Outcome == invariants.Acknowledged:
			written.at[value{op.Key, op.Value}] = op.Return
		case op.Write && op.Outcome == invariants.Unknown:
			written.at[value{op.Key, op.Value}] = rec.Virtual // it may take effect late
		case !op.Write && op.Outcome == invariants.Acknowledged && op.Value == "" && op.Return <= disaster:
			empty[op.Key] = max(empty[op.Key], op.Call)
		}
	}
	return written, empty
}
