package report

import (
	"io"

	"statefulsim/controller/words"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// History writes porcupine's page of the clients' reads and writes: see invariants.Picture, whose errors it returns.
func History(w io.Writer, rec *record.Recording, _ Context) error {
	return invariants.Picture(w, rec.History, each(rec.Clients, func(c record.ClientResult) string { return words.Printable(c.Name) }))
}
