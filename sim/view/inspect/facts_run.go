package inspect

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/requests"
	"statefulsim/sim/view/story"
)

func (a *asked) clientFacts() *Facts {
	i := slices.IndexFunc(a.story.Rec.Clients, func(c record.ClientResult) bool { return c.Name == a.Name })
	if i < 0 {
		return nil
	}
	rec := a.story.Rec
	spec, soFar := &rec.Scenario.Clients[i], requests.Bucket{}
	if clients := requests.InBuckets(rec, 0, min(a.scene.At, rec.Virtual-1)+1, 1); clients != nil {
		soFar = clients[i].Buckets[0]
	}
	does := "reads "
	if spec.Writes {
		does = "writes "
	}
	from := "outside the cluster"
	if spec.Zone != "" {
		from = spec.Zone
	}
	f := &Facts{State: story.Serving, Rules: clientRules, Lines: []Fact{
		{"does", does + trace.Name(spec.Namespace, spec.Service) + ", " + strconv.FormatFloat(spec.Rate, 'f', -1, 64) + " requests a second"},
		{"from", from},
		{"so far", fmt.Sprint(soFar.OK) + " succeeded, " + fmt.Sprint(soFar.Failed) + " failed, " + fmt.Sprint(soFar.Unknown) + " without an answer"},
	}}
	if soFar.Lost > 0 && a.scene.At == rec.Virtual { // which is known when the run is over
		f.State = story.Failed
		f.Lines = append(f.Lines, Fact{"lost", words.Count(soFar.Lost, "acknowledged write")})
	}
	if old := oldBy(rec, i, a.scene.At); old > 0 {
		f.Lines = append(f.Lines, Fact{"old", words.Count(old, "read") + " missed an acknowledged write"})
	}
	return f
}

// oldBy counts the old reads of a client up to an instant.
func oldBy(rec *record.Recording, client int, at time.Duration) (n int) {
	for i := range rec.Old {
		if read := &rec.Old[i]; read.Client == client && read.Return <= at {
			n++
		}
	}
	return n
}

func (a *asked) faultFacts() *Facts {
	i := slices.IndexFunc(a.scene.Faults, func(f story.Fault) bool { return f.Step == a.Name })
	if i < 0 {
		return nil
	}
	fault := &a.scene.Faults[i]
	f := &Facts{State: story.Broken, Lines: []Fact{{"does", fault.Text}}}
	for i := range a.scene.Links {
		if l := &a.scene.Links[i]; l.Cut.Step == fault.Step {
			f.Lines = append(f.Lines, Fact{"network", l.Text})
			if l.Cut.Until > 0 {
				f.Lines = append(f.Lines, Fact{"until", words.Instant(l.Cut.Until)})
			}
		}
	}
	return f
}

func (a *asked) componentFacts() *Facts {
	f := &Facts{State: story.Serving, Rules: componentRules(a.Name), Lines: []Fact{{"is", "running"}}}
	for _, absent := range a.scene.Absent {
		if absent.Component == a.Name {
			f.State, f.Lines = story.Failed, []Fact{{"is", absent.How}}
		}
	}
	return f
}
