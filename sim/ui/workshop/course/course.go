// Package course connects package workshop with the built-in course and with people's files: which lessons are
// taught, what a learner's solution achieves, and how far a class has got.
package course

import (
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/view/reproduce"
)

// lessonOf loads a lesson of the course, or a file.
func lessonOf(name string) (workshop.Lesson, error) {
	run, err := lessons.Load(name)
	file := filepath.Base(name)
	command := reproduce.Quoted([]string{"sim", "learn", file})
	return workshop.Lesson{
		Name: strings.TrimSuffix(file, filepath.Ext(file)), Command: command, Run: run,
		Own: !slices.Contains(lessons.Names(), name),
	}, err
}

// Chapters returns the named lessons, or the whole course. Lessons of the course stay in their chapters,
// and files follow in the given order.
func Chapters(names []string) (all []workshop.Chapter, err error) {
	wanted := map[string]bool{}
	for _, name := range names {
		wanted[name] = true
	}
	add := func(c *workshop.Chapter, name string) error {
		lesson, err := lessonOf(name)
		c.Lessons = append(c.Lessons, lesson)
		return err
	}
	for _, chapter := range lessons.Course() {
		c := workshop.Chapter{Title: chapter.Title}
		for _, name := range chapter.Lessons {
			if len(names) > 0 && !wanted[name] {
				continue
			}
			delete(wanted, name)
			if err := add(&c, name); err != nil {
				return nil, err
			}
		}
		if len(c.Lessons) > 0 {
			all = append(all, c)
		}
	}
	var own workshop.Chapter
	for _, name := range names {
		if wanted[name] {
			delete(wanted, name)
			if err := add(&own, name); err != nil {
				return nil, err
			}
		}
	}
	if len(own.Lessons) > 0 {
		all = append(all, own)
	}
	return all, nil
}

// Lessons returns the named lessons in the given order, each once.
func Lessons(names []string) (all []workshop.Lesson, err error) {
	for i, name := range names {
		if slices.Contains(names[:i], name) {
			continue
		}
		lesson, err := lessonOf(name)
		if err != nil {
			return nil, err
		}
		all = append(all, lesson)
	}
	return all, nil
}
