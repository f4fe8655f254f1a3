package html

import (
	"fmt"
	"slices"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
)

// inParts returns the crash of a node as if its database had so many parts, each with two copies of which the first leads for good.
func inParts(n int) *sim.Recording {
	rec, scenario := *crash(), *crash().Scenario
	scenario.Runs = map[string]scenarios.Process{"mysql": {Kind: "partitions", Preset: "kafka"}}
	parts := make([]sim.PartState, n)
	for i := range parts {
		copies := []string{fmt.Sprint("mysql-", i%3), fmt.Sprint("mysql-", (i+1)%3)}
		parts[i] = sim.PartState{Name: fmt.Sprint("orders-", i), Leader: copies[0], Copies: copies}
	}
	rec.Scenario, rec.Frames = &scenario, slices.Clone(rec.Frames)
	for i := range rec.Frames {
		f := &rec.Frames[i]
		f.Members = slices.Clone(f.Members)
		for j, m := range f.Members {
			f.Members[j] = sim.MemberState{Pod: m.Pod, Set: m.Set, Kind: "partitions", Role: "broker", Parts: parts}
		}
	}
	return &rec
}

// The grid follows the clock, whether each part has a column or not.
func (b *tab) parts(n, columns int) {
	b.Does(fmt.Sprintf("sim.show(%s); stage.jump(page.run.start)", marshalled(pageWith(inParts(n)))))
	require.Contains(b, b.text("#picture .spread header"), "partitions, all copies in sync")
	require.Equal(b, columns, js[int](b, `all("#picture .matrix .c-intact").length`))
	require.Contains(b, b.text("#picture .keeps"), "leads ")

	b.Does("stage.jump(page.run.worst)")
	b.picture(fmt.Sprint("parts-", n))
	require.Contains(b, b.text("#picture .spread header"), " offline, ")
	b.Does(`for (const event of ["beforeprint", "afterprint"]) dispatchEvent(new Event(event))`)
	for _, cells := range []string{"#picture .matrix .c-offline", "#picture .matrix .c-away", "#stills .matrix .c-offline"} {
		require.Positive(b, js[int](b, `all("`+cells+`").length`), cells)
	}
	b.Quiet()
}
