package kubectl

import (
	"cmp"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// dryRun sends the first requests of a command to a copy of the store, and does not wait for their effects.
type dryRun struct {
	terminal Terminal
	command  cmdline.DryRun
}

// Hear does nothing.
func (dryRun) Hear(store.Change) {}

// Proceed prints the command's lines, marked as a dry run, or else the objects as they would be.
func (d dryRun) Proceed(api *store.Client) (time.Duration, bool, error) {
	mark := " (dry run)"
	if d.command.Server {
		mark = " (server dry run)"
	}
	var reported []store.Object
	inner := d.terminal
	inner.Row = func(obj store.Object) { reported = append(reported, obj) }
	inner.Print = func(line string, _ ...any) {
		if d.command.Output == "" {
			d.terminal.Print(line + mark)
		}
	}
	api = api.DryRun()
	_, _, err := Start(d.command.Of, inner).Proceed(api)
	if d.command.Output == "" || len(reported) == 0 {
		return 0, true, err
	}
	g := cmdline.Get{Output: d.command.Output}
	for i, obj := range reported {
		g.Names = append(g.Names, cmdline.Name{Kind: store.KindOf(obj).FullName(), Name: obj.GetName()})
		if after, exists := api.View().Object(store.KeyOf(obj)); exists {
			reported[i] = after
		}
	}
	return 0, true, cmp.Or(err, printDocument(d.terminal, g, []batch{{objects: reported}}))
}
