package site

import (
	"bytes"
	"encoding/json"

	"statefulsim/sim"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/report/html"
	"statefulsim/sim/view/requests"
	"statefulsim/sim/view/story"
)

// Scene is a run as a page shows it: the picture, and how the clients fared. Pages have several, so it has only what they need.
type Scene struct {
	Film    *film    `json:"film"`
	Length  int64    `json:"length"` // in microseconds
	Clients []string `json:"served"` // for each client, how it fared in each of the periods: see signs
}

// film leaves out what the picture of a report has beyond the picture of a lesson.
type film struct {
	*html.Film
	Requests []struct{} `json:"requests,omitempty"` // scripts derive them from Scene.Clients
}

// periods is the number of periods in which clients are judged.
const periods = 300

// SceneOf returns the scene of a run.
func SceneOf(rec *sim.Recording) *Scene {
	told := story.Of(rec)
	s := &Scene{Film: &film{Film: html.FilmOf(told)}, Length: rec.Virtual.Microseconds(), Clients: []string{}}
	s.Film.MarkFailing(rec, narration.Of(told).Outages)
	for _, c := range requests.InBuckets(rec, 0, rec.Virtual, periods) {
		signs := make([]byte, len(c.Buckets))
		for i := range c.Buckets {
			signs[i] = sign(&c.Buckets[i])
		}
		s.Clients = append(s.Clients, string(joined(signs)))
	}
	return s
}

// joined fills the periods between requests with how it was before: some clients send fewer requests than there are periods.
func joined(signs []byte) []byte {
	for from := 0; from < len(signs); from++ {
		next := bytes.IndexAny(signs[from:], "01")
		if from > 0 && next > 0 && signs[from-1] != '-' {
			signs[from] = signs[from-1]
		}
	}
	return signs
}

// sign says how a client fared in a period: "-" without requests, "1" if some succeeded, and "0" if none did.
func sign(b *requests.Bucket) byte {
	switch {
	case b.OK > 0:
		return '1'
	case b.Failed+b.Unknown > 0:
		return '0'
	}
	return '-'
}

func (s *Scene) equal(other *Scene) bool { return s.text() == other.text() }

func (s *Scene) text() string {
	text, err := json.Marshal(s)
	if err != nil {
		panic(err) // it has only numbers and strings
	}
	return string(text)
}
