package velero

import (
	"fmt"

	"statefulsim/controller/store"
)

// log is the log of a backup or a restore. Its warnings and errors are counted in the status.
type log struct {
	to               Host
	about            store.Object
	warnings, errors int
}

func (l *log) info(format string, args ...any) { l.line(Info, nil, format, args...) }
func (l *log) warn(format string, args ...any) { l.line(Warning, nil, format, args...) }
func (l *log) fail(format string, args ...any) { l.line(Error, nil, format, args...) }

// line adds a line, with the claims whose data is not copied for the reason that it states.
func (l *log) line(level Level, without []store.Key, format string, args ...any) {
	l.fact(level, Fact{}, without, format, args...)
}

// fact is line for one that is read later.
func (l *log) fact(level Level, fact Fact, without []store.Key, format string, args ...any) {
	switch level {
	case Warning:
		l.warnings++
	case Error:
		l.errors++
	}
	l.to.Log(l.about, Line{level, fmt.Sprintf(format, args...), without, fact})
}
