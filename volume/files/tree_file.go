package files

import (
	"io/fs"
	"os"
	"slices"
	"syscall"
	"time"
)

// Handle is an open file of a Tree.
type Handle struct {
	tree    *Tree
	name    string
	file    *node // nil once it is closed
	offset  int
	appends bool
	locks   bool
}

// OpenFile opens a file with the flag Overwrite or Append.
func (t *Tree) OpenFile(name string, flag int, _ fs.FileMode) (File, error) {
	h, err := t.OpenHandle(name, flag)
	if err != nil {
		return nil, err
	}
	return h, nil
}

// OpenHandle is OpenFile for a caller that also reads or locks the file.
func (t *Tree) OpenHandle(name string, flag int) (*Handle, error) {
	h := &Handle{tree: t, name: name, appends: flag&os.O_APPEND != 0}
	err := t.with("open", name, t.locate, func(at place) (err error) {
		h.file, err = at.file()
		return err
	})
	if err != nil {
		return nil, err
	}
	return h, nil
}

// with calls do if the file is still open, while no one else uses the tree.
func (h *Handle) with(op string, do func() error) error {
	h.tree.mu.Lock()
	defer h.tree.mu.Unlock()
	err := fs.ErrClosed
	if h.file != nil {
		err = do()
	}
	if err != nil {
		return &fs.PathError{Op: op, Path: h.name, Err: err}
	}
	return nil
}

// Content returns all that is in the file.
func (h *Handle) Content() (data []byte, err error) {
	err = h.with("read", func() error {
		data = slices.Clone(h.file.data)
		return nil
	})
	return data, err
}

// Write writes after the previous Write, or with Append at the end.
func (h *Handle) Write(data []byte) (n int, err error) {
	err = h.with("write", func() error {
		if h.appends {
			h.offset = len(h.file.data)
		}
		n = h.file.write(data, h.offset)
		h.offset += n
		return nil
	})
	return n, err
}

// WriteAt writes at an offset. The file must not have been opened with Append.
func (h *Handle) WriteAt(data []byte, offset int64) (n int, err error) {
	err = h.with("write", func() error {
		if h.appends || offset < 0 {
			return syscall.EINVAL
		}
		n = h.file.write(data, int(offset))
		return nil
	})
	return n, err
}

// Truncate cuts the file, or fills it up with zeros.
func (h *Handle) Truncate(size int64) error {
	return h.with("truncate", func() error {
		if size < 0 {
			return syscall.EINVAL
		}
		h.file.resize(int(size))
		return nil
	})
}

// TryLock takes the file's exclusive lock until Close, and reports whether it was free. As with flock(2), the lock belongs to the file, not
// to its name or to its copies.
func (h *Handle) TryLock() (held bool, err error) {
	err = h.with("flock", func() error {
		if !h.file.locked {
			h.file.locked, h.locks = true, true
		}
		held = h.locks
		return nil
	})
	return held, err
}

// Close closes the file, and frees its lock.
func (h *Handle) Close() error {
	return h.with("close", func() error {
		if h.locks {
			h.file.locked = false
		}
		h.file = nil
		return nil
	})
}

func (n *node) write(data []byte, offset int) int {
	if len(data) == 0 {
		return 0
	}
	n.resize(max(len(n.data), offset+len(data)))
	return copy(n.data[offset:], data)
}

func (n *node) resize(size int) {
	n.data = append(n.data[:min(size, len(n.data))], make([]byte, max(0, size-len(n.data)))...)
	n.dated = time.Time{}
}

// info describes a node as it was at one instant.
type info struct {
	name  string
	size  int64
	mode  fs.FileMode
	dated time.Time
}

func describe(name string, n *node) fs.FileInfo {
	if n.isDir() {
		return info{name, 0, fs.ModeDir | 0o755, n.dated}
	}
	return info{name, int64(len(n.data)), 0o644, n.dated}
}

func (i info) Name() string       { return i.name }
func (i info) Size() int64        { return i.size }
func (i info) Mode() fs.FileMode  { return i.mode }
func (i info) ModTime() time.Time { return i.dated }
func (i info) IsDir() bool        { return i.mode.IsDir() }
func (i info) Sys() any           { return nil }
