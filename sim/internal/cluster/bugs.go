package cluster

import (
	"statefulsim/controller/store"
)

// Bugs has hooks for deliberate bugs. They are normally nil.
type Bugs struct {
	// Write is called for each write to the API server, and may change it.
	Write func(api *store.Client, write *store.Write)
	// Database is the name of a bug that the programs of one kind of database act on.
	Database string
}
