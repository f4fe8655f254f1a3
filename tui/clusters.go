package tui

import (
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// The panes show one cluster of a run. A line above them shows all, and the links between them.

// in returns the story of another cluster of the same run, or s if there is no such cluster.
func (s *indexedStory) in(cluster string) *indexedStory {
	if at := slices.IndexFunc(s.clusters, func(other *indexedStory) bool { return other.Here() == cluster }); at >= 0 {
		return s.clusters[at]
	}
	return s
}

// scenario returns the scenario of the session as the shown cluster sees it.
func (m *model) scenario() *lang.Scenario { return m.session.OpenEnded().In(m.story.Here()) }

// hasClusters reports whether the screen has the line of clusters.
func (m *model) hasClusters() bool {
	return m.session != nil && m.chooser == nil && len(m.session.Base.Clusters) > 1
}

// showCluster lets the panes show a cluster, at the same instant.
func (m *model) showCluster(name string) {
	to := m.story.in(name)
	if to == m.story {
		return
	}
	m.story, m.scrolled = to, [panes]int{}
	m.goTo(m.view.at)
	m.choose(m.firstThing())
	if m.emptyPanes()[m.focus] {
		m.focus = clusterPane
	}
}

// followAction shows the cluster of the latest moment that names one, after an instant and until another. Of several at once, one in the shown
// cluster keeps the panes there.
func (m *model) followAction(after, until time.Duration) {
	var to narration.Moment
	for _, moment := range m.story.told.Moments {
		if moment.Cluster != "" && after < moment.At && moment.At <= until && (moment.At > to.At || moment.Cluster == m.story.Here()) {
			to = moment
		}
	}
	if to.Cluster != "" {
		m.showCluster(to.Cluster)
	}
}

const onlyOneCluster = "this scenario has only one cluster"

func (m *model) nextCluster() {
	all := m.story.clusters
	if len(all) < 2 {
		m.say(hint, onlyOneCluster)
		return
	}
	m.showCluster(all[(slices.Index(all, m.story)+1)%len(all)].Here())
}

// openClusterMenu shows what can be done to the shown cluster as a whole.
func (m *model) openClusterMenu() {
	if !m.hasClusters() {
		m.say(hint, onlyOneCluster)
		return
	}
	name := m.story.Here()
	choices := command.Menu(inspect.Thing{Kind: "cluster", Name: name}, m.view.scene, m.scenario())
	m.popup = &popup{list: list{n: len(choices)}, title: "cluster " + name, choices: choices, x: 1, y: m.layout.area.y}
}

// clickCluster shows the cluster in a column of the line of clusters. A second click opens its menu.
func (m *model) clickCluster(at tea.Mouse) {
	for _, s := range m.view.draw([]row{m.clusterRow()}, m.width, 1).spots {
		if at.X < s.x || at.X >= s.x+s.width {
			continue
		}
		again := s.Name == m.story.Here()
		if m.showCluster(s.Name); again || at.Button == tea.MouseRight {
			m.openClusterMenu()
		}
		return
	}
}

// clusterLine shows all clusters and links at the present instant.
func (m *model) clusterLine() string {
	if m.story == nil {
		return spaces(m.width)
	}
	r, keys := m.clusterRow(), say(m.theme.styles.faint, "  C switches  0 acts ")
	if r.cells()+keys.cells > m.width {
		return r.paint(m.width)
	}
	return r.paint(m.width-keys.cells) + row{keys}.paint(keys.cells)
}

// clusterRow returns the fullest form of the line that fits. If not even the briefest does, it begins with the shown cluster.
func (m *model) clusterRow() row {
	clusters, links := m.story.world.Clusters(m.view.at), m.story.world.Links(m.view.at)
	troubled := slices.DeleteFunc(slices.Clone(links), func(l story.Summary) bool { return l.State == story.Serving || l.State == story.Apart })
	here := m.story.Here()
	for _, r := range []row{m.theme.glance(clusters, links, here, true), m.theme.glance(clusters, troubled, here, true), m.theme.glance(clusters, troubled, here, false)} {
		if r.cells() <= m.width {
			return r
		}
	}
	at := slices.Index(m.story.clusters, m.story)
	return m.theme.glance(slices.Concat(clusters[at:], clusters[:at]), troubled, here, false)
}

// glance draws clusters and links in a row: "[east ● 3/3 Ready ← writer]  west ● 3/3 Ready  │ east-west ✗ cut".
func (t *theme) glance(clusters, links []story.Summary, shown string, inWords bool) (r row) {
	for _, c := range clusters {
		thing, name, left, right := inspect.Thing{Kind: "cluster", Name: c.Name}, t.styles.plain, " ", " "
		if c.Name == shown {
			name, left, right = t.styles.strong, "[", "]"
		}
		state := " " + sign(c.State)
		if inWords {
			state += " " + c.Text
		}
		r = append(r, gap(1), say(name, left+c.Name).of(thing), say(t.styles.states[c.State], state).of(thing))
		if inWords && len(c.Clients) > 0 {
			r = append(r, say(t.styles.faint, " ← "+strings.Join(c.Clients, ", ")).of(thing))
		}
		r = append(r, say(name, right))
	}
	for _, l := range links {
		r = append(r, say(t.styles.faint, " │ "+l.Name+" "), say(t.styles.states[l.State], sign(l.State)+" "+l.Text))
	}
	return r
}

// drawClusters is Picture.Draw for a run with several clusters: their maps one below the other, then the links and the clients.
func (p *Picture) drawClusters(at time.Duration, width, height int) []string {
	t, world := p.view.theme, p.story.world
	var below []row
	if links := t.glance(nil, world.Links(at), "", true); links.cells() <= width {
		below = append(below, links)
	}
	below = append(below, most(p.clients(width), max(2, height/4), t.styles.faint)...)
	var rows []row
	for i, sum := range world.Clusters(at) {
		rows = append(rows, t.glance([]story.Summary{sum}, nil, sum.Name, true))
		room := (height-len(below)-len(rows)+1)/(len(world.Stories)-i) - 1
		if sum.State == story.Apart || room < 1 {
			continue
		}
		v := p.view
		v.story, v.scene, v.memo = world.Stories[i], world.Stories[i].At(at), nil
		c := newCluster(&v, width)
		detail := c.first(room)
		for detail < briefest && len(c.roughly(detail)) > room {
			detail++
		}
		rows = append(rows, most(c.roughly(detail), room, t.styles.faint)...)
	}
	return p.view.draw(append(rows, below...), width, height).lines
}
