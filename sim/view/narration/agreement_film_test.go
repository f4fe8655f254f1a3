package narration_test

import (
	"encoding/json"
	"regexp"
	"slices"
	"sort"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/report/html"
	"statefulsim/sim/view/story"
)

// film is the picture as the page's script gets it. Instants are in microseconds.
type film struct {
	Rows []drawn
	Keys []struct {
		At   int64
		Rows []int
	}
	Clients []struct {
		Name    string
		Failing [][2]int64
	}
	Ledgers  []struct{ Writes [][7]int64 }
	Clusters []struct {
		Name string
		Film *film
	}
}

// drawn is the state of one thing in a film.
type drawn struct {
	Is, Name   string
	State      story.State
	Notes      []string
	Off, Leads bool
}

// at returns the rows that apply at an instant.
func (f *film) at(at time.Duration) (rows []drawn) {
	key := sort.Search(len(f.Keys), func(i int) bool { return f.Keys[i].At > at.Microseconds() }) - 1
	for _, row := range f.Keys[max(key, 0)].Rows {
		rows = append(rows, f.Rows[row])
	}
	return rows
}

// checkFilm holds what the page draws against the figures and the moments.
func (v *views) checkFilm() {
	var page html.Page
	page.AddTold(v.world.Stories[0], v.Narration, report.Context{})
	var data struct{ Runs []struct{ Film *film } }
	text, err := page.MarshalJSON()
	if err == nil {
		err = json.Unmarshal(text, &data)
	}
	if err != nil {
		v.fail("film: %v", err)
		return
	}
	f := data.Runs[0].Film
	v.checkFallen(f)
	v.checkFailing(f)
	if f.Clusters == nil {
		v.checkDrawn(f, "")
	}
	for _, c := range f.Clusters {
		v.checkDrawn(c.Film, c.Name)
	}
}

// checkFallen checks that as many writes fall as the figure counts.
func (v *views) checkFallen(f *film) {
	const lostAfter = 2
	fallen := 0
	for _, l := range f.Ledgers {
		for _, w := range l.Writes {
			if w[lostAfter] >= 0 {
				fallen++
			}
		}
	}
	if figure := v.Outcome.Figures[1].Value; (fallen > 0 || strings.ContainsAny(figure, "123456789")) && figure != words.Thousands(fallen) {
		v.fail("film: %d writes fall, and the figure says %s", fallen, figure)
	}
}

var beginsToFail = regexp.MustCompile(`(?:start to fail|fail from the first attempt on|stall)[.,:]`)

// during counts the periods that include an instant.
func during(periods []narration.Period, at time.Duration) int {
	return len(record.Only(periods, func(p narration.Period) bool { return p.From <= at && at < p.Until }))
}

// checkFailing checks that clients are drawn as failing when the story says so, and only then.
func (v *views) checkFailing(f *film) {
	var all []narration.Period
	for _, c := range f.Clients {
		for _, p := range c.Failing {
			from, until := time.Duration(p[0])*time.Microsecond, time.Duration(p[1])*time.Microsecond
			all = append(all, narration.Period{From: from, Until: until})
			if during(v.troubled(), from+time.Microsecond) == 0 || during(v.troubled(), until-2*time.Microsecond) == 0 {
				v.fail("film: %s fails from %v to %v, while the bar is green", c.Name, from, until)
			}
		}
	}
	for _, m := range v.Moments {
		at := m.At.Truncate(time.Microsecond)
		goesOn := during(v.troubled(), m.At) > 0 // for other keys
		if clientsServed.MatchString(m.Text) && !goesOn && during(all, at) > 0 {
			v.fail("film: a client still fails at %v: %q", m.At, m.Text)
		}
		if !m.Own && !m.Cause && beginsToFail.MatchString(m.Text) && during(all, at) == 0 {
			v.fail("film: no client fails at %v: %q", m.At, m.Text)
		}
	}
}

// looks are the sentences that state how a film draws the nodes or pods in the first group of the pattern; if that is empty, all of them.
var looks = []struct {
	says  *regexp.Regexp
	is    string
	holds func(drawn) bool
}{
	{regexp.MustCompile(`^(.+?)(?: \(with .*\))? loses? power\.`), "node", func(n drawn) bool { return n.Off }},
	{regexp.MustCompile(`(?i)^power is restored(?: to (.+))?\.`), "node", func(n drawn) bool { return !n.Off && !slices.Contains(n.Notes, "no power") }},
	{regexp.MustCompile(`notices that (.+) ha(?:s|ve) gone silent`), "node", func(n drawn) bool { return n.State != story.Serving }},
	{regexp.MustCompile(`hears from (.+) again`), "node", func(n drawn) bool { return !n.Off }},
	{regexp.MustCompile(`^(\S+) is Ready(?: again)?[.,]`), "pod", func(p drawn) bool { return p.State != story.Unready && p.State != story.Failed }},
	{regexp.MustCompile(`^(.+) (?:is|are) stuck (?:Pending|in ContainerCreating|Terminating)`), "pod", func(p drawn) bool { return p.State != story.Serving && p.State != story.Primary }},
	{regexp.MustCompile(`^The (?:leader|primary) (\S+) steps down`), "pod", func(p drawn) bool { return !p.Leads }},
	{regexp.MustCompile(`^(\S+) takes over as the (?:leader|primary)[.,]`), "pod", func(p drawn) bool { return p.Leads }},
	{leads, "pod", func(p drawn) bool {
		return !slices.Contains(p.Notes, "replica") && !slices.Contains(p.Notes, "its machine is off")
	}},
}

// checkDrawn holds each moment against the rows that the film of a cluster has then.
func (v *views) checkDrawn(f *film, cluster string) {
	for _, m := range v.Moments {
		if m.Cluster != "" && m.Cluster != cluster || m.Own && cluster != "" {
			continue
		}
		for _, look := range looks {
			said := look.says.FindStringSubmatch(inCluster.ReplaceAllString(m.Text, ""))
			if said == nil {
				continue
			}
			for _, row := range f.at(m.At) {
				if row.Is == look.is && (said[1] == "" || slices.Contains(namesIn(said[1]), row.Name)) && !look.holds(row) {
					v.fail("film: %q beside %+v at %v", m.Text, row, m.At)
				}
			}
		}
	}
}
