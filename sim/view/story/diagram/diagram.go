// Package diagram has the models of three pictures: the order and identity of pods, a rolling update, and backups.
// The terminal and the page only draw these models, so they agree. All words exist in English and in Chinese.
//
// It is apart from package story because it asks the StatefulSet controller what that would do next.
package diagram

import (
	"sync"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/story"
)

// Diagrams makes the pictures of one story. It does no work until a picture is asked for.
type Diagrams struct {
	story     *story.Story
	removals  func() map[string][]removal
	revisions func() map[string][]string
	timeline  func() *Timeline
}

// Of prepares the pictures of a story.
func Of(s *story.Story) *Diagrams {
	d := &Diagrams{story: s}
	d.removals = sync.OnceValue(d.findRemovals)
	d.revisions = sync.OnceValue(d.findCreatedRevisions)
	d.timeline = sync.OnceValue(func() *Timeline { return timelineOf(s) })
	return d
}

// Timeline returns the backups of the run.
func (d *Diagrams) Timeline() *Timeline { return d.timeline() }

var text = story.Phrase

// sentences joins two sentences, of which the second may be nil.
func sentences(first, second lang.Text) lang.Text {
	if second == nil {
		return first
	}
	return text("%s %s", "%s%s", first, second)
}
