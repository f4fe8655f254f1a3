package report

// table is rows of cells; the first row names the columns.
type table struct {
	rows    [][]piece
	numbers map[int]bool // the right-aligned columns
}

func (t *table) row(cells ...string) { t.styled(each(cells, plain)...) }

func (t *table) styled(cells ...piece) {
	for i := range cells {
		cells[i].text = dashed(cells[i].text)
	}
	t.rows = append(t.rows, cells)
}

// widths returns how many columns each column of a table takes on this page.
func (p *page) widths(t *table) []int {
	widths := make([]int, len(t.rows[0]))
	for _, row := range t.rows {
		for i, cell := range row {
			widths[i] = max(widths[i], columns(p.readable(cell.text)))
		}
	}
	return widths
}

// fits reports whether the page is wide enough for a table.
func (p *page) fits(t *table) bool {
	all := 0
	for _, width := range p.widths(t) {
		all += len(between) + width
	}
	return all <= p.room()
}

// table writes a table, truncated to the page's width.
func (p *page) table(t *table) {
	widths := p.widths(t)
	for i, row := range t.rows {
		line := make([]piece, len(row))
		for j, cell := range row {
			align := padded
			if t.numbers[j] {
				align = rightAligned
			}
			if line[j] = (piece{between + align(p.readable(cell.text), widths[j]), cell.style}); i == 0 {
				line[j] = faint(line[j].text)
			}
		}
		p.cut(line...)
	}
}
