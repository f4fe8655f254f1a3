package source

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
)

// MaxSessionBytes is the limit of a scenario with a long list of steps, as a recorded session has. The rest of it is limited to MaxBytes.
const MaxSessionBytes = 256 << 20

// MaxStepBytes leaves room for the largest request that a session records, with each of its bytes escaped.
const MaxStepBytes = 24 << 20

// The steps of a scenario are parsed in batches if they exceed longList or MaxBytes. The parser's limits then hold for each batch.
const (
	longList = 1000
	batch    = 100
)

// Packed begins the value of the key from if that is a whole cluster. Its line does not count towards MaxBytes either.
const Packed = "packed:"

const packedLine = "from: " + Packed

// ScenarioLimit returns the most bytes that a scenario may have, judging by its beginning.
func ScenarioLimit(data []byte) int {
	data = ToUTF8(data[:min(len(data), MaxBytes)])
	if bytes.Contains(data, []byte("\nsteps:\n  - {")) || bytes.Contains(data, []byte("\n"+packedLine)) {
		return MaxSessionBytes
	}
	return MaxBytes
}

// ParseScenario is ParseDocuments for a whole file that may have a long list of steps. Its time is linear in their number.
func ParseScenario(t *Text, content string, report func(Problem)) []*Node {
	at := slices.IndexFunc(t.Lines, func(line string) bool { return strings.HasPrefix(line, packedLine) })
	if at < 0 {
		return parseLong(t, content, report)
	}
	packed := strings.TrimSpace(strings.TrimPrefix(t.Lines[at], "from:"))
	t.Lines[at] = "from: packed"
	docs := parseLong(t, strings.Join(t.Lines, "\n"), report)
	if len(docs) > 0 && docs[0].Get("from") != nil {
		docs[0].Get("from").Text = packed
	}
	return docs
}

func parseLong(t *Text, content string, report func(Problem)) []*Node {
	starts := stepLines(t.Lines)
	isLong := len(starts) > longList || len(starts) > 0 && len(content) > MaxBytes
	if isLong {
		lines := slices.Clone(t.Lines)
		clear(lines[starts[0]:starts[len(starts)-1]])
		content = strings.Join(lines, "\n")
	}
	if len(content) > MaxBytes {
		report(Place{In: t}.overLimit(tooLarge(MaxBytes).Error()))
		return nil
	}
	docs := ParseDocuments(t, content, report)
	if isLong && len(docs) > 0 && docs[0].Get("steps") != nil {
		steps := inBatches(t, starts, report)
		if steps == nil {
			return nil
		}
		docs[0] = docs[0].Replace("steps", steps)
	}
	return docs
}

func size(lines []string) (n int) {
	for _, line := range lines {
		n += len(line) + 1
	}
	return n
}

// stepLines returns the index of the first line of each step, and then that of the line after the last step. It knows only the layout in
// which scenarios are written.
func stepLines(lines []string) (starts []int) {
	at := slices.Index(lines, "steps:") + 1
	if at == 0 || at == len(lines) || !strings.HasPrefix(lines[at], "  - ") {
		return nil
	}
	for ; at < len(lines) && (lines[at] == "" || lines[at][0] == ' ' || lines[at][0] == '#'); at++ {
		if strings.HasPrefix(lines[at], "  - ") {
			starts = append(starts, at)
		}
	}
	return append(starts, at)
}

// inBatches parses the items that begin at these lines. It returns nil after a problem.
func inBatches(t *Text, starts []int, report func(Problem)) *Node {
	list := &Node{Place: Place{t, starts[0] + 1, 3}, Kind: Sequence, Size: 1}
	for len(starts) > 1 {
		steps := min(batch, len(starts)-1)
		for steps > 1 && size(t.Lines[starts[0]:starts[steps]]) > MaxBytes {
			steps /= 2
		}
		from, to := starts[0], starts[steps]
		if starts = starts[steps:]; size(t.Lines[from:to]) > MaxStepBytes {
			report(Place{t, from + 1, 3}.overLimit(fmt.Sprintf("the step is larger than %d MiB", MaxStepBytes>>20)))
			return nil
		}
		at, text := *t, strings.Join(t.Lines[from:to], "\n")
		at.Line += from
		part := document(&at, text, report)
		if part == nil {
			return nil
		}
		list.Values = append(list.Values, part.Items()...)
		if list.Size += max(0, part.Size-len(text)); list.Size > MaxNodes { // only aliases make more values than there are bytes
			report(part.overLimit(tooManyValues))
			return nil
		}
	}
	return list
}
