package fault

import (
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
)

// doToLinks creates a network fault.
func (f *Injector) doToLinks(action scenarios.Action, step string, seq int) (undo func(), err error) {
	switch a := action.(type) {
	case scenarios.Partition:
		return f.partition(a, step, seq)
	case scenarios.Hold:
		from, to, err := f.targets.Sides(a.From, a.To)
		if err != nil {
			return nil, err
		}
		f.site.Network.Hold(step, from, to)
		return f.shown(record.Cut{Action: "hold", From: from, To: to}, step, seq, f.blamed(step, seq)), nil
	case scenarios.Degrade:
		from, to, err := f.targets.Sides(a.From, a.To)
		if err != nil {
			return nil, err
		}
		f.site.Network.Degrade(step, from, to, network.Quality{
			Latency: a.Latency, Jitter: a.Jitter, Loss: a.Loss, Duplicate: a.Duplicate, Reorder: a.Reorder,
			Bandwidth: a.Bandwidth,
		})
		return f.shown(record.Cut{Action: "degrade", From: from, To: to}, step, seq, f.blamed(step, seq)), nil
	}
	return f.failDNS(action.(scenarios.FailDNS))
}

func (f *Injector) partition(a scenarios.Partition, step string, seq int) (undo func(), err error) {
	from, to, err := f.targets.Sides(a.From, a.To)
	if err != nil {
		return nil, err
	}
	var except network.Side
	if a.Except.Kind != "" {
		if except, err = f.targets.Side(a.Except); err != nil {
			return nil, err
		}
	}
	f.site.Network.Cut(step, from, to, except, a.OneWay)
	return f.shown(record.Cut{
		Action: "partition", From: from, To: to, Except: except, OneWay: a.OneWay,
	}, step, seq, f.blamed(step, seq)), nil
}

// shown adds a network fault to the recording, with its end.
func (f *Injector) shown(cut record.Cut, step string, seq int, undo func()) func() {
	cut.Step, cut.At, cut.Seq = step, f.site.Now(), seq
	f.rec.Cuts = append(f.rec.Cuts, cut)
	i := len(f.rec.Cuts) - 1
	return func() {
		f.rec.Cuts[i].Until = f.site.Now()
		undo()
	}
}

// failDNS makes CoreDNS fail for the clients and pods in a.From.
func (f *Injector) failDNS(a scenarios.FailDNS) (undo func(), err error) {
	from := network.Side{}.Rest() // everything
	if a.From.Kind != "" {
		if from, err = f.targets.Side(a.From); err != nil {
			return nil, err
		}
	}
	return f.site.Faults.Names.Begin(cluster.DNSFault{Names: a.Names, Answer: a.Answer, From: from}), nil
}

// blamed tells all clusters of a network fault, since any of them can have a place on one of its sides. undo heals it.
func (f *Injector) blamed(step string, seq int) (undo func()) {
	var undos []func()
	for _, c := range f.clusters {
		undos = append(undos, c.Blamed(step, seq))
	}
	f.site.Network.DropQueues(f.site.Time(), f.site.Network.Severs)
	return undoAll(undos)
}
