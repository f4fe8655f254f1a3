package tui

import (
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/story"
)

// The signs of a write in a log.
const confirmed, unconfirmed, notHere, lost = "■", "□", "·", "✗"

var writeSigns = []logSign{
	{confirmed, lang.Text{"en": "acknowledged", "zh": "已确认"}},
	{unconfirmed, lang.Text{"en": "not acknowledged", "zh": "未确认"}},
	{notHere, story.EntryMissing.Says()},
	{lost, lang.Text{"en": "lost", "zh": "已丢失"}},
}

// log draws the latest writes of a pod's database, and which of them the pod has. The writes of two leaders have two colours.
func (v *view) log(pod string, width int) (r row) {
	styles := &v.theme.styles
	for i := range v.ledgers {
		l := &v.ledgers[i]
		log, has := l.LogOf(v.story.Rec.Scenario.Here, pod, v.at)
		if !has {
			continue
		}
		holds := l.Holds(log, v.at)
		for n := max(len(holds)-width, 0); n < len(holds); n++ {
			w := &l.Writes[n]
			look, sign := []style{styles.states[story.Primary], styles.newest}[w.Author%2], confirmed
			switch {
			case w.Lost <= v.at:
				look, sign = styles.bad, lost
			case !holds[n]:
				look, sign = styles.faint, notHere
			case w.Confirmed > v.at:
				sign = unconfirmed
			}
			r = append(r, say(look, sign))
		}
		break
	}
	return r
}

// losses counts the writes that have been lost so far.
func (v *view) losses() []row {
	n := 0
	for i := range v.ledgers {
		n += v.ledgers[i].LostBy(v.at)
	}
	if n == 0 {
		return nil
	}
	return []row{{say(v.theme.styles.bad, lost+" "+words.Count(n, "acknowledged write")+" lost")}}
}
