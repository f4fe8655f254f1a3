// Package waits derives from a container's command what it waits for before it continues: names that must resolve, and addresses that must
// accept a connection.
package waits

import "statefulsim/scenarios/lang"

// What it finds is what a scenario can also state.
type (
	Wait    = lang.Wait
	Address = lang.Address
)
