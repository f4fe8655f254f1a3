package html

import (
	"slices"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/story"
)

// The limits of the grid of parts by members, and of the tables about parts.
const mostColumns, mostHolders, mostPartRows = 120, 16, 30

// partRows returns the grid of a database that cuts its data into parts: the names of its columns, the health of each, and a row for each member. A cell is the
// digit of a story.Health or a story.Copy. While each part has a column it keeps its place, so that the eye can follow it.
func partRows(d *story.Data) []filmRow {
	columns, each := d.Columns(mostColumns)
	name := words.Printable(d.Name)
	legend := filmRow{Is: "columns", Name: name}
	if each > 1 {
		legend.Note = "a column is the worst of " + d.Count(each)
	} else {
		slices.Sort(columns)
		for i := range d.Parts {
			legend.To = append(legend.To, words.Printable(d.Parts[i].Name))
		}
	}
	cells := func(of func(part int) int) string {
		digits := make([]byte, len(columns))
		for x, part := range columns {
			digits[x] = '0' + byte(of(part))
		}
		return string(digits)
	}
	state := [...]story.State{story.Intact: story.Serving, story.Degraded: story.Unready, story.Unwritable: story.Failed, story.Offline: story.Failed}[d.Worst()]
	rows := []filmRow{legend, {Is: "data", Name: name, State: string(state), Note: d.Summary(), Cells: cells(func(part int) int { return int(d.Parts[part].Health) })}}
	for i := 0; i < len(d.Holders) && len(d.Holders) <= mostHolders; i++ {
		h := &d.Holders[i]
		rows = append(rows, filmRow{Is: "copies", Name: name, Note: words.Printable(h.Pod), Cells: cells(func(part int) int { return int(h.Copies[part]) })})
	}
	return rows
}

// partTables returns where the parts are at the end, and how clients fared with them.
func partTables(rec *record.Recording) (all []table) {
	for _, db := range report.Databases(rec) {
		for _, of := range []report.PartsTable{db.Requests(mostPartRows), db.Placement(mostPartRows)} {
			t := table{Title: words.Printable(of.Title)}
			if of.Left > 0 {
				t.Title += " (the worst " + words.Thousands(mostPartRows) + ")"
			}
			for _, row := range of.Rows {
				t.add(row...)
			}
			all = append(all, t)
		}
	}
	return all
}
