package stuck

import (
	"errors"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/sim/record"
)

var onClock = lazy.Regexp(`^(?:(\d+):)?(\d+):([0-5]\d(?:\.\d+)?)$`)

// ParseClock reads an instant as it is shown ("76.7 s", "7:00", "2:29:58") or as a duration ("90s", "5m").
func ParseClock(text string) (time.Duration, error) {
	if parts := onClock.FindStringSubmatch(text); parts != nil {
		text = "0" + parts[1] + "h" + parts[2] + "m" + parts[3] + "s"
	}
	at, err := time.ParseDuration(strings.ReplaceAll(text, " ", ""))
	if err != nil {
		return 0, errors.New("write a time such as 90s, 5m or 7:30")
	}
	return at, nil
}

// Untimed is the clock of findings for readers who never see the run, and to whom its instants mean nothing.
const Untimed record.Clock = -1

// When returns an instant of a rule or of an end with the words that lead to it, or "" if findings are untimed.
func (s *Snapshot) When(lead string, at time.Duration) string {
	if s.Rec.Clock == Untimed {
		return ""
	}
	return lead + s.Instant(at)
}
