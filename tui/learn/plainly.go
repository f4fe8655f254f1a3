package learn

import (
	"regexp"
	"strconv"
	"time"

	"statefulsim/controller/words"
)

// What expectations of lessons are mostly about, as package sim reports it.
var (
	instant  = regexp.MustCompile(`^at [0-9.]+ s, after event [0-9]+: `)
	outage   = regexp.MustCompile(`client(?:\.|\[")([^"\].]+)(?:"\])?\.maxOutageSeconds is ([0-9.]+)`)
	lost     = regexp.MustCompile(`client(?:\.|\[")([^"\].]+)(?:"\])?\.lost is ([0-9]+)`)
	notReady = regexp.MustCompile(`pod(?:\.|\[")([^"\].]+)(?:"\])?\.ready is false`)
	noDisk   = regexp.MustCompile(`^(\S+) writes to (\S+), and no writable disk is mounted there`)
)

// plainly says why an expectation failed, for people who do not know the language of conditions. What it does not recognise stays as it is.
func (m *model) plainly(why string) string {
	if found := outage.FindStringSubmatch(why); found != nil {
		if s, err := strconv.ParseFloat(found[2], 64); err == nil {
			return m.say(gotNoSuccess, words.Printable(found[1]), m.length(time.Duration(s*float64(time.Second))))
		}
	}
	if found := lost.FindStringSubmatch(why); found != nil {
		return m.say(wereLost, words.Printable(found[1]), found[2])
	}
	if found := notReady.FindStringSubmatch(why); found != nil {
		return m.say(isNotReady, words.Printable(found[1]))
	}
	if found := noDisk.FindStringSubmatch(why); found != nil {
		return m.say(writesElsewhere, words.Printable(found[1]), words.Printable(found[2]))
	}
	return instant.ReplaceAllString(why, "")
}
