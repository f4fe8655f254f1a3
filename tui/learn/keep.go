package learn

import (
	"os"

	"statefulsim/sim/ui/workshop"
)

// keep changes the learner's record of the lesson, and writes it. What cannot be written still counts until the program ends.
func (m *model) keep(change func(*workshop.Record)) {
	name := m.lesson.name
	p, err := workshop.Keep(m.file(workshop.ProgressFile), m.o.Learner, name, change)
	if err == nil {
		m.progress, m.unkept = p, ""
		return
	}
	change(m.progress.Lesson(name))
	m.unkept = m.say(cannotKeep, err.Error())
}

// modified returns when a file was last written, in nanoseconds; 0 if it does not exist.
func modified(file string) int64 {
	is, err := os.Stat(file)
	if err != nil {
		return 0
	}
	return is.ModTime().UnixNano() ^ is.Size()<<40 // a clock can be coarse
}
