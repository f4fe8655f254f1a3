package html

import (
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/view/story"
)

// filmCluster is the picture of one of several clusters.
type filmCluster struct {
	Name   string `json:"name"`
	Region string `json:"region"`
	Film   *Film  `json:"film"`
}

// filmOf returns the picture of all clusters of a run. If there are several, each has a film of its own, and the rows of the whole are about clusters
// and links.
func filmOf(w *story.World, exactAt []time.Duration) *Film {
	var f *Film
	if w.Several() {
		f = worldFilm(w, exactAt)
	} else {
		f = clusterFilm(w.Stories[0], exactAt)
	}
	f.addSubjects(w)
	f.Elections = electionsOf(w, exactAt)
	f.Ledgers = ledgersOf(w.Rec, slices.ContainsFunc(w.Stories, func(s *story.Story) bool { return len(s.PartChanges()) > 0 }))
	return f
}

func worldFilm(w *story.World, exactAt []time.Duration) *Film {
	f, instants := &Film{Zones: []filmZone{}, Services: []string{}, Votes: []filmVote{}}, w.Changes()
	for _, s := range w.Stories {
		own := clusterFilm(s, exactAt)
		f.Clients, f.Requests, own.Requests, f.Thinned = slices.Clone(own.Clients), own.Requests, nil, f.Thinned || own.Thinned
		f.Clusters = append(f.Clusters, filmCluster{words.Printable(s.Here()), words.Printable(s.Rec.Scenario.Region()), own})
		for _, key := range own.Keys {
			instants = append(instants, time.Duration(key.At+1)*time.Microsecond-1) // its instant was rounded down
		}
	}
	places := map[string]int{}
	for _, at := range inOrder(instants) {
		key := filmKey{At: at.Microseconds()}
		add := func(is string, all []story.Summary) {
			for _, s := range all {
				key.Rows = append(key.Rows, f.place(places, &filmRow{Is: is, Name: s.Name, State: string(s.State), Note: s.Text, To: s.Clients, Copy: s.Copy}))
			}
		}
		add("cluster", w.Clusters(at))
		add("link", w.Links(at))
		f.Keys = append(f.Keys, key)
	}
	return f
}
