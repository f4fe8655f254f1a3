package report

import (
	"io"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/invariants"
)

// History writes porcupine's page of the clients' reads and writes: see invariants.Picture, whose errors it returns.
func History(w io.Writer, rec *sim.Recording, _ Context) error {
	return invariants.Picture(w, rec.History, each(rec.Clients, func(c sim.ClientResult) string { return words.Printable(c.Name) }))
}
