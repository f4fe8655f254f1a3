package narration

import (
	"cmp"
	"math"
	"slices"
)

// MostMoments is how many moments a view lists until one asks for all.
const MostMoments = 10

// rating says how much a moment matters. The higher, the sooner it is among those that a view lists.
type rating int

const (
	routine    rating = 20
	relief     rating = 35
	symptom    rating = 45
	monitoring rating = 60
	succession rating = 70 // another member leads
	deed       rating = 80 // a fault or a command
	authored   rating = 85
	felt       rating = 90 // by clients
	damage     rating = 95
	essential  rating = 1000 // the first cause, the loss of writes, and what is not simulated
)

func (m *Moment) rated() rating {
	switch {
	case m.rating == essential:
		return essential
	case m.Tone == Bad:
		return damage
	case m.Cause:
		return max(m.rating, deed)
	case m.Own:
		return max(m.rating, authored)
	case m.Alert:
		return monitoring
	}
	return cmp.Or(m.rating, map[Tone]rating{Plain: routine, Good: relief, Warn: symptom}[m.Tone])
}

// folded marks all moments as minor but those that matter most. Each that is chosen makes the next of its rating count less, so that ten faults
// leave room for what came of them. A beginning and its end are chosen together.
func (n *Narration) folded() *Narration {
	const fading = 0.8
	all := n.Moments
	if len(all) <= MostMoments {
		return n
	}
	ratings := make([]rating, len(all))
	for i := range all {
		all[i].Minor, ratings[i] = true, all[i].rated()
	}
	if first := slices.IndexFunc(all, func(m Moment) bool { return m.Cause }); first >= 0 {
		ratings[first] = essential
	}
	if last := len(all) - 1; len(all[last].affairs) == 0 { // how it ends
		ratings[last] = max(ratings[last], succession)
	}
	chosen, tried := map[rating]float64{}, make([]bool, len(all))
	worth := func(i int) float64 { return float64(ratings[i]) * math.Pow(fading, chosen[ratings[i]]) }
	for room := MostMoments; room > 0; {
		best := -1
		for i := range all {
			if !tried[i] && all[i].Minor && (best < 0 || worth(i) > worth(best)) {
				best = i
			}
		}
		if best < 0 {
			break
		}
		tried[best] = true
		if group := related(all, best); len(group) <= room {
			room -= len(group)
			chosen[ratings[best]]++
			for _, i := range group {
				all[i].Minor = false
			}
		}
	}
	return n
}

// related returns the places of a moment and of those that begin or end what it does.
func related(all []Moment, first int) []int {
	group := []int{first}
	for next := 0; next < len(group); next++ {
		shared := func(affair any) bool { return slices.Contains(all[group[next]].affairs, affair) }
		for i := range all {
			if slices.ContainsFunc(all[i].affairs, shared) && !slices.Contains(group, i) {
				group = append(group, i)
			}
		}
	}
	return group
}

// of notes that a sentence begins or ends something.
func (d *draft) of(affair any) *draft {
	d.affairs = append(d.affairs, affair)
	return d
}

// Major returns the moments that are not minor.
func Major(all []Moment) []Moment {
	return slices.DeleteFunc(slices.Clone(all), func(m Moment) bool { return m.Minor })
}
