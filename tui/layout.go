package tui

// pane is a part of the screen with its own border.
type pane int

const (
	clusterPane pane = iota
	raftPane
	clientsPane
	eventsPane
	inspectorPane
	subjectPane
	panes = iota // the number of panes
)

var paneNames = [panes]string{"cluster", "raft", "clients", "events", "inspector", "order"}

// fromLeft lists the panes in an order in which those side by side go from left to right.
var fromLeft = [panes]pane{clusterPane, subjectPane, eventsPane, raftPane, clientsPane, inspectorPane}

// The minimum sizes: of a screen that shows more than the clock, of one with all panes side by side, of one whose scrubber has marks and a ruler, and
// of a pane that leaves room for the events below it.
const (
	leastWidth, leastHeight = 40, 10
	wideWidth, wideHeight   = 100, 30
	ruledHeight             = 20
	roomyHeight             = 28
)

// clockWidth is the room for the clock, left of the time line.
const clockWidth = 11

// rect is a part of the screen, in cells.
type rect struct{ x, y, w, h int }

func (r rect) has(x, y int) bool { return x >= r.x && x < r.x+r.w && y >= r.y && y < r.y+r.h }

// shape holds everything that a layout depends on.
type shape struct {
	w, h     int
	focus    pane
	zoomed   bool
	wanted   int         // the lines that the caption needs; 0 if there is none
	outcome  int         // the lines that the outcome needs, while the caption shows it
	compared bool        // two runs take the place of the panes
	empty    [panes]bool // panes with nothing to show in the whole story; the others take their room
	members  int         // the lines that the pane of the databases needs
	cluster  int         // the lines that the cluster pane needs
	subject  pane        // the pane with the picture of what the run is about
	several  bool        // the run has several clusters
}

// layout holds the position of everything. A pane with an empty rect is hidden. The title is the first line of the screen; the note and the keys are
// the last two.
type layout struct {
	shape
	tiny     bool // too small for anything but the clock
	tabs     bool // one pane at a time, below a line with the names of all
	caption  rect // tells the story, below the title
	clusters rect // the line of clusters, below the caption
	area     rect // the area of the panes
	panes    [panes]rect
	scrubber rect
}

func layoutOf(s shape) layout {
	l := layout{shape: s, tiny: s.w < leastWidth || s.h < leastHeight, tabs: (s.w < wideWidth || s.h < wideHeight) && !s.compared}
	if l.tiny {
		return l
	}
	l.caption = rect{0, 1, s.w, s.captionHeight()}
	top, ruler := 1+l.caption.h, 1
	if s.several {
		l.clusters = rect{0, top, s.w, 1}
		top++
	}
	if l.tabs {
		top++
	}
	if s.h >= ruledHeight {
		ruler = 3
	}
	l.scrubber = rect{clockWidth, s.h - 2 - ruler, s.w - clockWidth - 1, ruler}
	l.area = rect{0, top, s.w, l.scrubber.y - top}
	switch {
	case s.zoomed, s.compared:
		l.panes[s.focus] = l.area
	case l.tabs:
		l.stack()
	default:
		l.tile()
	}
	return l
}

// captionHeight gives the caption what it needs, up to a sixth of the screen. The outcome may take half.
func (s shape) captionHeight() int { return min(s.wanted, max(s.h/6, 2, min(s.outcome, s.h/2-2))) }

// stack shows the focused pane, with the events below it if there is room.
func (l *layout) stack() {
	l.panes[l.focus] = l.area
	if l.focus != eventsPane && l.area.h >= roomyHeight {
		l.panes[l.focus], l.panes[eventsPane] = split(l.area, l.area.h*2/3)
	}
}

// tile shows all panes that are not empty.
func (l *layout) tile() {
	a := l.area
	left, right := a, a
	left.w = l.leftWidth()
	right.x, right.w = left.w, a.w-left.w
	l.tileLeft(left)
	switch {
	case l.empty[raftPane]:
	case l.subject == raftPane:
		l.panes[raftPane], right = split(right, min(max(pictureHeight, l.members), a.h*3/5))
	default:
		l.panes[raftPane], right = split(right, min(max(a.h*27/100, l.members), a.h*45/100))
	}
	if !l.empty[clientsPane] {
		l.panes[clientsPane], right = split(right, min(a.h*35/100, (right.h+1)/2))
	}
	l.panes[inspectorPane] = right
}

// The size of a pane that shows a picture in full, and the least that other panes keep beside or below it.
const (
	pictureWidth, pictureHeight, tallPictureHeight = 78, 14, 16
	leastPaneWidth, leastPaneHeight                = 42, 7
)

// leftWidth returns the width of the left column. The column with the subject gets the width of a picture.
func (s shape) leftWidth() int {
	usual, picture := s.w*54/100, min(pictureWidth, s.w-leastPaneWidth)
	switch s.subject {
	case subjectPane:
		return max(usual, picture)
	case raftPane:
		return min(usual, s.w-picture)
	}
	return usual
}

// tileLeft stacks the cluster, the subject pane and the events. The cluster takes only the lines that it needs.
// The subject pane appears if it has the subject or the focus, or if there is room to spare.
func (l *layout) tileLeft(column rect) {
	cluster := min(max(l.cluster, leastPaneHeight), column.h*3/5)
	room := column.h - leastPaneHeight // above the events
	wanted := l.subject == subjectPane || l.focus == subjectPane
	picture := min(max(room-cluster, pictureHeight), tallPictureHeight)
	switch {
	case l.empty[subjectPane], !wanted && cluster+picture > room:
		picture = 0
	case room-picture >= leastPaneHeight:
		cluster = min(cluster, room-picture)
	case l.focus == clusterPane: // only one of the two fits
		picture = 0
	default:
		cluster, picture = 0, min(tallPictureHeight, room)
	}
	if cluster > 0 {
		l.panes[clusterPane], column = split(column, cluster)
	}
	if picture > 0 {
		l.panes[subjectPane], column = split(column, picture)
	}
	l.panes[eventsPane] = column
}

// split divides a rect after h lines.
func split(r rect, h int) (above, below rect) {
	above, below = r, r
	above.h = h
	below.y, below.h = r.y+h, r.h-h
	return above, below
}

// inside returns the area within the border.
func (r rect) inside() rect { return rect{r.x + 1, r.y + 1, max(r.w-2, 0), max(r.h-2, 0)} }

// at returns the pane at a cell.
func (l *layout) at(x, y int) (p pane, ok bool) {
	for p := range l.panes {
		if l.panes[p].has(x, y) {
			return pane(p), true
		}
	}
	return 0, false
}
