//go:build unix

package output

import (
	"io/fs"
	"os"
	"syscall"
)

// giveTo gives a file the same owner as another, if this user may do that.
func giveTo(file *os.File, like fs.FileInfo) {
	if owner, known := like.Sys().(*syscall.Stat_t); known {
		_ = file.Chown(int(owner.Uid), int(owner.Gid))
	}
}
