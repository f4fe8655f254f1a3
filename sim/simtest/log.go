package simtest

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"

	"statefulsim/controller/words"
)

// usualLogLines is how many lines of the log a failed test prints, unless LogVariable is set.
const usualLogLines = 8

// logLine is a line of a program, which it may have written several times in a row.
type logLine struct {
	text  string
	last  time.Duration
	times int
}

// chosenLogLines returns how many lines of the log to keep.
func chosenLogLines() (int, error) {
	text := os.Getenv(LogVariable)
	if text == "" {
		return usualLogLines, nil
	}
	if n, err := strconv.Atoi(text); err == nil && n > 0 {
		return n, nil
	}
	return 0, fmt.Errorf("%s=%q is not a number of lines: use a whole number of 1 or more", LogVariable, text)
}

// logger returns the logger of a program.
func (w *world) logger(name string) logr.Logger {
	lines := funcr.New(func(_, text string) { w.note(name, text) }, funcr.Options{LogInfoLevel: new(""), RenderValuesHook: ofTheObject})
	return logr.New(errorCounter{lines.GetSink(), w})
}

// errorCounter is a sink that counts errors.
type errorCounter struct {
	logr.LogSink
	world *world
}

func (c errorCounter) WithName(name string) logr.LogSink {
	return errorCounter{c.LogSink.WithName(name), c.world}
}
func (c errorCounter) WithValues(pairs ...any) logr.LogSink {
	return errorCounter{c.LogSink.WithValues(pairs...), c.world}
}

func (c errorCounter) Error(err error, text string, pairs ...any) {
	c.LogSink.Error(err, text, pairs...)
	if err != nil {
		text += ": " + err.Error()
	}
	c.world.count(&c.world.errors, text)
}

// tally counts something that goes wrong.
type tally struct {
	times int
	last  string
}

func (w *world) count(t *tally, what string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.ending {
		t.times, t.last = t.times+1, what
	}
}

// troubles tells why programs may not have done all their work, although pods are Ready.
func (w *world) troubles() (lines []string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if n := w.failedDials.times; n > 0 && !w.connected {
		lines = append(lines, fmt.Sprintf("The operator never reached a pod (%s, the last to %s). What it does after that is not searched: Play the pod.",
			words.Count(n, "dial"), words.Printable(w.failedDials.last)))
	}
	if n := w.errors.times; n > 0 {
		lines = append(lines, fmt.Sprintf("Undisturbed, it logs %s. The last: %.300s", words.Count(n, "error"), words.Printable(w.errors.last)))
	}
	return lines
}

// ofTheObject returns those values of a logger that name an object. The others that every line of a controller has would fill a screen.
func ofTheObject(pairs []any) (kept []any) {
	for pair := range slices.Chunk(pairs, 2) {
		if key := pair[0]; key == "namespace" || key == "name" || key == "objectRef" {
			kept = append(kept, pair...)
		}
	}
	return kept
}

// note adds a line to the log. It is called inside.
func (w *world) note(name, text string) {
	line := logLine{fmt.Sprintf("%s: %.300s", name, strings.TrimPrefix(text, `"msg"=`)), w.live.Now(), 1}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.ending {
		return
	}
	if last := len(w.log) - 1; last >= 0 && w.log[last].text == line.text {
		line.times, w.log = w.log[last].times+1, w.log[:last]
	}
	w.log = append(w.log[max(0, len(w.log)+1-w.mostLines):], line)
}

// logLines returns the end of the log.
func (w *world) logLines() (lines []string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, l := range w.log {
		line := fmt.Sprintf("%10s  %s", seconds(l.last), l.text)
		if l.times > 1 {
			line += fmt.Sprintf(" (%d times)", l.times)
		}
		lines = append(lines, line)
	}
	return lines
}
