package check

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/jsonout"
)

// planNames are the plans as the table shows them.
var planNames = map[string]string{
	waitPlan: "today: wait", restorePlan: "today: restore",
	lang.ByStream: "copy by stream", lang.ByFiles: "copy by files", lang.BySnapshots: "copy by snapshots",
}

func spanOf(seconds float64) string { return words.Span(time.Duration(seconds * float64(time.Second))) }

func (r *Region) plan(id string) *Plan {
	if at := slices.IndexFunc(r.Plans, func(p Plan) bool { return p.ID == id }); at >= 0 {
		return &r.Plans[at]
	}
	return nil
}

// verdict compares today with the best that a second cluster offers.
func (r *Region) verdict() string {
	told := "Today, a lost region stops everything until it is back"
	if p := r.plan(restorePlan); p != nil && p.Recovers {
		told += ", or until a backup is restored elsewhere (" + p.down() + ")"
	}
	if r.plan(lang.ByStream) == nil {
		return told + ". What a second cluster would buy cannot be simulated for this software."
	}
	for _, by := range []string{lang.ByStream, lang.ByFiles, lang.BySnapshots} {
		if p := r.plan(by); p.Recovers && p.Note == "" {
			return fmt.Sprintf("%s. With a second cluster that follows by %s, clients are served again %s after a person promotes it, and %s.", told, by,
				spanOf(max(p.Down-deciding.Seconds(), 0)), p.loses())
		}
	}
	return told + ". In the runs, a second cluster with the same manifests does not take over."
}

func (p *Plan) loses() string {
	if p.Lost == 0 {
		return "only writes on their way can be lost (none in this run)"
	}
	return words.Count(p.Lost, "acknowledged write") + words.Plural(p.Lost, " is lost", " are lost")
}

func (p *Plan) down() string {
	switch {
	case !p.Recovers:
		return "does not recover"
	case p.ID == waitPlan:
		return "outage + " + spanOf(max(p.Down-regionOutage.Seconds(), 0))
	}
	return spanOf(p.Down)
}

func (p *Plan) lost() string {
	if p.Lost == 0 && !p.Recovers {
		return "-"
	}
	if p.Lost == 0 {
		return "0"
	}
	return words.Thousands(p.Lost) + " (" + spanOf(p.LostSpan) + ")"
}

func (p *Plan) traffic() string {
	switch {
	case p.ID == lang.ByFiles:
		return unsure
	case p.Monthly == 0:
		return "-"
	}
	return words.Volume(p.Monthly) + ", " + words.Dollars(p.Price)
}

// Text writes the comparison for people, in lines of so many columns. The error is that of w.
func (r *Region) Text(w io.Writer, width int) error {
	p := page{out: bufio.NewWriter(w), width: width}
	p.prose("", r.Verdict)
	if !r.Starts {
		return p.out.Flush()
	}
	p.section("If the region is lost")
	cells := [][]string{{"PLAN", "DOWN FOR", "WRITES LOST", "LINK, 30 DAYS"}}
	for i := range r.Plans {
		plan := &r.Plans[i]
		cells = append(cells, []string{planNames[plan.ID], plan.down(), plan.lost(), plan.traffic()})
	}
	widths := columns(cells)
	p.row(widths, cells[0])
	for i := range r.Plans {
		p.row(widths, cells[i+1])
		if note := r.Plans[i].Note; note != "" {
			p.prose("    ", note)
		}
	}
	if len(r.Plans) > 1 {
		p.prose("  ", "DOWN FOR includes "+words.Span(deciding)+" for people to decide that the region is lost (assumed)")
	}
	if r.plan(lang.ByFiles) != nil {
		p.prose("  ", unsure+" means unknown: files go through a bucket, whose traffic is not measured")
	}
	if stream := r.plan(lang.ByStream); stream != nil && stream.FirstCopy > 0 {
		p.prose("  ", "the first copy carries "+words.Volume(stream.FirstCopy)+" once; to change that size: --runs SET=replicated,data=SIZE")
	}
	p.section("Who has to step in")
	p.helpers(r.Plans)
	p.items("Not simulated", r.NotRun)
	p.items("Assumed", r.Assumed)
	return p.out.Flush()
}

// helpers says who has to step in, once for the plans that have the same answer.
func (p page) helpers(plans []Plan) {
	for i := range plans {
		switch name := planNames[plans[i].ID]; plans[i].ID {
		case waitPlan, restorePlan:
			p.prose("  - ", name+": "+plans[i].Who)
		case lang.ByStream:
			p.prose("  - ", "any copy: "+plans[i].Who+", and clones the old side anew when it returns")
		}
	}
}

func (p page) items(title string, items []string) {
	if len(items) > 0 {
		p.section(title)
	}
	for _, item := range items {
		p.prose("  - ", item)
	}
}

// JSON writes the comparison as one document. The error is that of w.
func (r *Region) JSON(w io.Writer) error {
	return jsonout.Document(w, r)
}
