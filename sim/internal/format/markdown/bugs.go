package markdown

import "statefulsim/sim/engine/defect"

// Bugs lists the items that have no result, if there are any.
func (c *Comment) Bugs(bugs defect.List) {
	var items []string
	for _, entry := range bugs.Entries() {
		items = append(items, Line(entry))
	}
	if items != nil {
		c.Paragraph("**" + defect.Title + "**")
		c.List(items)
	}
}
