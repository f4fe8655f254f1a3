package raftnode

import "statefulsim/volume/files"

// openStore opens the store in a peer's directory. Bolt needs mmap and flock, which a browser does not have.
func openStore(dir string) (logStore, error) { return openJournal(files.Memory(), dir) }
