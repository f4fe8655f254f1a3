package tui

import (
	"strconv"

	tea "charm.land/bubbletea/v2"

	"statefulsim/controller/kinds"
)

// press has all keys of the on-call screen.
func (d *duty) press(msg tea.KeyPressMsg) tea.Cmd {
	key := msg.String()
	d.note = note{}
	switch {
	case key == "ctrl+c" && d.prompt != nil: // as in a shell
		d.prompt = nil
	case key == "ctrl+c":
		return tea.Quit
	case key == "ctrl+z":
		return tea.Suspend
	case d.prompt != nil:
		return d.pressPrompt(msg)
	case d.stage == dutyWorking:
		return d.pressWorking(key)
	case d.stage == dutyLeaving && key == "y":
		d.enter(dutyScoring)
	case d.stage == dutyLeaving:
		d.enter(dutyWorking)
	case d.stage != dutyScoring:
		return d.pressText(key)
	}
	return nil
}

// pressText handles the briefing, the help and the debrief.
func (d *duty) pressText(key string) tea.Cmd {
	length, room := len(d.textRows()), d.textHeight()
	switch by, scrolls := scrolling(key, room-1, length); {
	case scrolls:
		d.top = max(min(d.top+by, length-room), 0)
	case key == "q" && d.stage != dutyHelp:
		return tea.Quit
	case d.stage == dutyDebrief:
		if d.explore = key == dutyExploreKey.key; d.explore {
			return tea.Quit
		}
	case key == "?" && d.stage == dutyBriefing:
		d.openHelp()
	case key == ":":
		d.enter(dutyWorking)
		d.ask(commanding, "")
	case d.stage == dutyBriefing:
		if key == "enter" {
			d.enter(dutyWorking)
		}
	case key == "enter", key == "esc", key == "q", key == "?":
		d.enter(d.beforeHelp)
	}
	return nil
}

func (d *duty) openHelp() {
	d.beforeHelp = d.stage
	d.enter(dutyHelp)
}

func (d *duty) pressWorking(key string) tea.Cmd {
	if n, err := strconv.Atoi(key); err == nil && n >= 1 && n <= len(dutyTabs) {
		d.openTab(n - 1)
		return nil
	}
	switch key {
	case ":":
		d.ask(commanding, "")
	case "tab":
		d.openTab((d.tab + 1) % len(dutyTabs))
	case "shift+tab":
		d.openTab((d.tab + len(dutyTabs) - 1) % len(dutyTabs))
	case "space":
		d.paused = !d.paused
	case ">":
		d.owed += dutySkip
	case "?":
		d.openHelp()
	case "q":
		d.enter(dutyLeaving)
	case "esc":
		d.back()
	default:
		return d.pressOutput(key)
	}
	return nil
}

func (d *duty) pressOutput(key string) tea.Cmd {
	o, in := d.output(), d.outputRoom()
	object := o.object()
	switch by, scrolls := scrolling(key, in.h-1, len(o.lines)); {
	case scrolls:
		o.move(by, in)
	case key == "left":
		o.left -= in.w / 3
	case key == "right":
		o.left += in.w / 3
	case key == "/":
		d.ask(filtering, o.filter)
	case object.Name == "":
	case key == "d", key == "enter":
		return d.order("describe " + object.String())
	case key == "y":
		return d.order("get " + object.String() + " -o yaml")
	case key == "l":
		return d.order("logs " + object.String())
	case key == "e":
		return d.order("edit " + object.String())
	case key == "s" && object.Kind == kinds.StatefulSet:
		d.ask(commanding, "scale "+object.String()+" --replicas=")
	case key == "ctrl+d":
		d.ask(commanding, "delete "+object.String())
	}
	return nil
}
