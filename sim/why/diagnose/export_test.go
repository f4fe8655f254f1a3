package diagnose

import "statefulsim/sim"

// Recording returns the run as the findings see it.
func (a *Answer) Recording() *sim.Recording { return a.rec }
