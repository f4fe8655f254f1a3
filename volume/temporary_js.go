package volume

import "statefulsim/volume/files"

// temporary is a directory in the memory of this process, so it needs no lock and is never left behind.
type temporary struct{ dir string }

func makeTemporary() (*temporary, error) {
	dir, err := files.MkdirTemp(temporaryParent(), temporaryPrefix)
	if err != nil {
		return nil, err
	}
	return &temporary{dir}, nil
}

// temporaryParent returns the directory in which temporary roots are created.
func temporaryParent() string { return "/" }

func (t *temporary) remove() error { return files.RemoveAll(t.dir) }
