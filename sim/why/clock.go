package why

import (
	"errors"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// Findings give instants in exact seconds, which scripts read in their JSON. The word before a number tells an instant from a length.
var (
	instants = lazy.Regexp(`\b(?:[Aa]t|[Ss]ince|until|before|at about|as of|not of|(?:copy|one|last|snapshot \S+) from|between [\d.]+ s and|from [\d.]+ s to) \d+(?:\.\d+)? s\b`)
	inSecs   = lazy.Regexp(`\d+(?:\.\d+)? s\b`)
)

// Clocked returns a text of this package with its instants as the story of a run of that length has them. A length of 0 leaves them exact.
func Clocked(text string, run time.Duration) string {
	return instants.ReplaceAllStringFunc(text, func(phrase string) string {
		return inSecs.ReplaceAllStringFunc(phrase, func(exact string) string {
			at, err := ParseClock(exact)
			if err != nil {
				return exact
			}
			return clock(at, run)
		})
	})
}

func clock(at, run time.Duration) string {
	if run == 0 {
		return words.Instant(at)
	}
	return words.Clock(at, run)
}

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
