package parser

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// mostWords is how many words people may have to read before they do something.
const mostWords = 80

// advice returns what is allowed in a lesson, but makes it worse: a text without a translation, too much to read, no help.
func advice(n *source.Node, l *lang.Lesson) (found []source.Problem) {
	var texts []*source.Node
	used := map[string]bool{}
	for t := range translations(n) {
		texts = append(texts, t)
		for _, k := range t.Keys {
			used[k.Name] = true
		}
	}
	for _, t := range texts {
		for _, language := range slices.Sorted(maps.Keys(used)) {
			if t.Get(language) == nil {
				found = append(found, t.Problem("the text lacks the language "+language+", which other texts of the lesson have", "add "+language+": …"))
			}
		}
	}
	read := len(strings.Fields(l.Title.In("en") + " " + l.Story.In("en") + " " + l.Question.In("en")))
	if read > mostWords {
		found = append(found, n.Problem(fmt.Sprintf("people read %d words before they predict something", read),
			fmt.Sprintf("shorten title, story and question to %d words together; the captions can say the rest", mostWords)))
	}
	if task := n.Get("task"); task != nil && len(l.Task.Hints) == 0 {
		found = append(found, task.Problem("the task has no hints", "add hints: [FIRST, SECOND], from a question to nearly the solution"))
	}
	return found
}

// translations yields the texts in several languages in a part of a lesson.
func translations(n *source.Node) func(yield func(*source.Node) bool) {
	return func(yield func(*source.Node) bool) { eachTranslation(n, yield) }
}

func eachTranslation(n *source.Node, yield func(*source.Node) bool) bool {
	if n.Kind == source.Mapping && len(n.Keys) > 0 && !slices.ContainsFunc(n.Keys, func(k source.Key) bool { return !slices.Contains(lang.Languages, k.Name) }) {
		return yield(n)
	}
	for _, v := range n.Values {
		if !eachTranslation(v, yield) {
			return false
		}
	}
	return true
}
