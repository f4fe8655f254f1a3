package why

import (
	"fmt"
	"math"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/stuck"
)

// Earlier describes when to look for what made an expectation fail, if nothing is stuck any more at the end of the run.
func Earlier(rec *record.Recording) (lines []string) {
	look := func(at time.Duration) string {
		return fmt.Sprintf("--at %.0fs shows what was stuck then", math.Ceil(at.Seconds()))
	}
	if v := VanishedService(rec); v != nil {
		lines = append(lines, "client "+v.Client+" gets no answer: the Service "+v.Service+" was deleted at "+rec.Clock.At(v.Deleted))
	}
	served := true
	for _, o := range rec.Expectations {
		switch {
		case o.Passed:
		case o.At < rec.Virtual:
			lines = append(lines, words.Quoted(o.Name)+" failed at "+rec.Clock.At(o.At)+": "+look(o.At))
		default:
			served = false
		}
	}
	for i, client := range measure.Of(rec).Clients {
		wholeAndOver := func(o measure.Outage) bool { return o.Share == 0 && !o.First && !o.Open }
		longest := measure.Longest(record.Only(client.Outages, wholeAndOver))
		if from, until := longest.From, longest.Until; !served && until-from > stuck.UsualPatience {
			lines = append(lines, fmt.Sprintf("client %s got no answer from %s to %s: %s", rec.Scenario.Clients[i].Name, rec.Clock.At(from), rec.Clock.At(until), look(from+stuck.UsualPatience)))
		}
	}
	return lines
}
