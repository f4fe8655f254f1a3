package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/view/story"
)

// binding is a key and its action. The help, the line of keys and the key handling all use the table of bindings.
type binding struct {
	keys   []string // as returned by tea.KeyPressMsg.String
	shown  string   // as written in the help
	what   string   // for the help; "" if the previous key explains this one
	brief  label    // for the line of keys; the zero value leaves it out
	rank   int      // its position in the line of keys
	always bool     // works without a story, and stays at the end of the line of keys
	do     func(m *model) tea.Cmd
}

// group is a group of related bindings.
type group struct {
	title    string
	bindings []binding
}

// bindings is the table of keys. It is filled in at program start, because the actions refer to it.
var bindings []group

// whileLive is the table for a running world.
var whileLive []group

func init() {
	bindings = []group{inStory, inTime, inWorld, onSelection(), acting, teaching, outside}
	whileLive = liveBindings()
}

// keys returns the table that is in force.
func (m *model) keys() []group {
	if m.live != nil {
		return whileLive
	}
	return bindings
}

var inStory = group{"Follow the story", []binding{
	{keys: []string{"space"}, shown: "space", brief: label{"space", "play"}, rank: 1, what: "play or pause", do: (*model).togglePlay},
	{keys: []string{"m", "]"}, shown: "m M", brief: label{"m", "next"}, rank: 2, what: "next or previous moment; also ] [", do: (*model).toNextMoment},
	{keys: []string{"M", "["}, do: moving(func(m *model) { m.toMoment(true) })},
	{keys: []string{"y"}, shown: "y", brief: label{"y", "why"}, rank: 3, what: "why: what is stuck, and which fix helps", do: moving((*model).askWhy)},
	{keys: []string{"r"}, shown: "r", brief: label{"r", "result"}, rank: 4, what: "the outcome, failed expectations and all moments", do: (*model).showResult},
	{keys: []string{"+", "="}, shown: "+ -", what: "play at a fixed speed: faster or slower", do: moving(func(m *model) { m.changeSpeed(1) })},
	{keys: []string{"-"}, do: moving(func(m *model) { m.changeSpeed(-1) })},
	{keys: []string{"a"}, shown: "a", what: "back to automatic speed", do: moving((*model).autoSpeed)},
}}

var inTime = group{"Move in time", []binding{
	{keys: []string{"left"}, shown: "← →", brief: label{"←→", "step"}, rank: 7, what: "previous or next event in the list", do: moving(func(m *model) { m.step(-1) })},
	{keys: []string{"right"}, do: moving(func(m *model) { m.step(1) })},
	{keys: []string{".", "shift+right", "ctrl+right"}, shown: ", .", what: "a second back or forward; also shift-← shift-→", do: (*model).nextSecond},
	{keys: []string{",", "shift+left", "ctrl+left"}, do: moving(func(m *model) { m.goTo(m.view.at - second) })},
	{keys: []string{"f"}, shown: "f F", brief: label{"f", "fault"}, rank: 10, what: "next or previous fault", do: jumping(false, "fault", story.FaultMark)},
	{keys: []string{"F"}, do: jumping(true, "fault", story.FaultMark)},
	{keys: []string{"e"}, shown: "e E", brief: label{"e", "election"}, rank: 11, what: "next or previous election", do: jumping(false, "election", story.ElectionMark, story.SplitMark)},
	{keys: []string{"E"}, do: jumping(true, "election", story.ElectionMark, story.SplitMark)},
	{keys: []string{"x"}, shown: "x X", what: "next or previous failure or lost primary", do: jumping(false, "failure", story.FailMark, story.LossMark)},
	{keys: []string{"X"}, do: jumping(true, "failure", story.FailMark, story.LossMark)},
	{keys: []string{"home", "g"}, shown: "g G", what: "the beginning or the end; also home and end", do: moving(func(m *model) { m.goTo(0) })},
	{keys: []string{"end", "G"}, do: moving(func(m *model) { m.goTo(m.story.end()) })},
	{keys: []string{"c"}, shown: "c", what: "go to the cause of the event", do: moving((*model).toCause)},
	{keys: []string{">"}, shown: ">", what: "let a minute pass at once, or extend the run", do: (*model).further},
	{keys: []string{"/"}, shown: "/", brief: label{"/", "search"}, rank: 12, what: "search the events", do: func(m *model) tea.Cmd { return m.ask(searching, "") }},
	{keys: []string{"n"}, shown: "n N", what: "next or previous match", do: moving(func(m *model) { m.find(1) })},
	{keys: []string{"N"}, do: moving(func(m *model) { m.find(-1) })},
	{keys: []string{"l"}, shown: "l", what: "list headlines, API writes too, or all events", do: moving((*model).cycleLevel)},
}}

var inWorld = group{"Look around", []binding{
	{keys: []string{"tab"}, shown: "tab", brief: label{"tab", "pane"}, rank: 8, what: "next pane; shift-tab: previous pane", do: moving(func(m *model) { m.turn(1) })},
	{keys: []string{"shift+tab"}, do: moving(func(m *model) { m.turn(-1) })},
	{keys: []string{"1"}, shown: "1 … 6", what: "go to a pane by its number", do: focusing(clusterPane)},
	{keys: []string{"2"}, do: focusing(raftPane)},
	{keys: []string{"3"}, do: focusing(clientsPane)},
	{keys: []string{"4"}, do: focusing(eventsPane)},
	{keys: []string{"5"}, do: focusing(inspectorPane)},
	{keys: []string{"6"}, do: focusing(subjectPane)},
	{keys: []string{"p"}, shown: "p", brief: label{"p", "picture"}, rank: 8,
		what: "next picture: cluster, order, update and others", do: moving((*model).nextPicture)},
	{keys: []string{"up", "k"}, shown: "↑ ↓", brief: label{"↑↓", "select"}, rank: 9, what: "select a thing in the pane, or scroll; also k j", do: moving(func(m *model) { m.move(-1) })},
	{keys: []string{"down", "j"}, do: moving(func(m *model) { m.move(1) })},
	{keys: []string{"pgdown"}, shown: "page", what: "scroll by a screen: page-down, page-up", do: moving(func(m *model) { m.page(1) })},
	{keys: []string{"pgup"}, do: moving(func(m *model) { m.page(-1) })},
	{keys: []string{"C"}, shown: "C", what: "next cluster, if there are several", do: moving((*model).nextCluster)},
	{keys: []string{"v"}, shown: "v", what: "zoom the pane to full screen, or back", do: moving(func(m *model) { m.zoomed = !m.zoomed })},
}}

var acting = group{"Change the run at this instant", []binding{
	{keys: []string{"enter"}, shown: "enter", brief: label{"enter", "act"}, rank: 5, what: "open the menu of the selected thing", do: moving((*model).openMenu)},
	{keys: []string{"0"}, shown: "0", what: "open the menu of the whole cluster", do: moving((*model).openClusterMenu)},
	{keys: []string{":"}, shown: ":", brief: label{":", "command"}, rank: 6, what: "type a question or a command; tab completes it", do: func(m *model) tea.Cmd { return m.ask(commanding, "") }},
	{keys: []string{"("}, shown: "( )", what: "lower or raise the partition of a rolling update", do: movePartition(-1)},
	{keys: []string{")"}, do: movePartition(1)},
	{keys: []string{"b"}, shown: "b", what: "compare with the run before the last command", do: (*model).toggleBeside},
	{keys: []string{"B"}, shown: "B", what: "switch to another branch", do: moving((*model).openBranches)},
	{keys: []string{"u"}, shown: "u", what: "undo the last command", do: (*model).undo},
	{keys: []string{"ctrl+r"}, shown: "ctrl-r", what: "redo the command", do: (*model).redo},
	{keys: []string{"w"}, shown: "w", what: "save as a scenario that replays exactly", do: (*model).askFile},
}}

var teaching = group{"Raft (the selected StatefulSet)", []binding{
	{keys: []string{"T"}, shown: "T", what: "line up the election timers for a split vote", do: onRaftSet("timers %s together")},
	{keys: []string{"S"}, shown: "S", what: "spread the election timers", do: onRaftSet("timers %s apart")},
	{keys: []string{"K"}, shown: "K", what: "kill the leader; its container restarts", do: onRaftSet("kill the primary of %s")},
}}

var outside = group{"The program", []binding{
	{keys: []string{"?", "f1"}, shown: "?", brief: label{"?", "help"}, what: "this help", always: true, do: func(m *model) tea.Cmd { m.help = &help{}; return nil }},
	{keys: []string{"esc"}, shown: "esc", what: "close what is open, or cancel a run", always: true, do: (*model).escape},
	{keys: []string{"o"}, shown: "o", what: "open another scenario", always: true, do: func(m *model) tea.Cmd { return m.leave(m.browse) }},
	{keys: []string{"q"}, shown: "q", brief: label{"q", "quit"}, what: "quit; also :q", always: true, do: func(m *model) tea.Cmd { return m.leave(m.quit) }},
}}

// pressBinding does what the table in force says about a key.
func (m *model) pressBinding(key string) tea.Cmd {
	if b := bindingIn(m.keys(), key); b != nil && (m.story != nil || b.always) {
		return b.do(m)
	}
	return nil
}

// bindingOf returns the binding of a key, or nil.
func bindingOf(key string) *binding { return bindingIn(bindings, key) }

func bindingIn(table []group, key string) *binding {
	for _, g := range table {
		for i := range g.bindings {
			if slices.Contains(g.bindings[i].keys, key) {
				return &g.bindings[i]
			}
		}
	}
	return nil
}

// moving turns a function that only changes the model into the action of a key.
func moving(do func(*model)) func(*model) tea.Cmd {
	return func(m *model) tea.Cmd { do(m); return nil }
}

func jumping(back bool, what string, kinds ...story.MarkKind) func(*model) tea.Cmd {
	return moving(func(m *model) { m.jump(back, what, kinds...) })
}

// label is a key with what it does, in a word.
type label struct{ key, does string }
