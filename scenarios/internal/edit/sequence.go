package edit

import (
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// continues reports whether a list differs from another only by new items at the end, or by removed items.
func continues(old, want *yaml.Node) bool {
	return len(want.Content) >= len(old.Content) ||
		!slices.ContainsFunc(want.Content, func(item *yaml.Node) bool { return !slices.Contains(old.Content, item) })
}

func (e *editor) sequence(old, want *yaml.Node) error {
	var goes, comes []pair
	if len(want.Content) < len(old.Content) {
		for _, item := range old.Content {
			if !slices.Contains(want.Content, item) {
				if err := e.shares(item); err != nil {
					return err
				}
				goes = append(goes, pair{item, item})
			}
		}
	} else {
		for i, item := range want.Content {
			if i >= len(old.Content) {
				comes = append(comes, pair{item, item})
			} else if err := e.change(old.Content[i], item); err != nil {
				return err
			}
		}
	}
	if flows(old) {
		e.flowing(old, goes, comes)
		return nil
	}
	for _, gone := range goes {
		_, at, err := e.dash(gone.value)
		if err != nil {
			return err
		}
		e.splice(e.lineStart(at), min(e.lineEnd(e.end(gone.value))+1, len(e.text)), "")
	}
	if len(comes) == 0 {
		return nil
	}
	last := old.Content[len(old.Content)-1]
	indent, dash, err := e.dash(last)
	if err != nil {
		return err
	}
	width := max(e.start(last)-dash, 2)
	at := e.behind(e.end(last), indent)
	for _, c := range comes {
		e.splice(at, at, "\n"+spaces(indent)+"-"+spaces(width-1)+e.style.block(c.value, indent+width))
	}
	return nil
}

// dash returns the position of an item's dash.
func (e *editor) dash(item *yaml.Node) (indent, at int, err error) {
	from := e.lineStart(e.start(item))
	dash := strings.LastIndexByte(e.text[from:e.start(item)], '-')
	if dash < 0 || !e.alone(from+dash) {
		return 0, 0, fmt.Errorf("line %d: this item is not on a line of its own", item.Line)
	}
	return dash, from + dash, nil
}
