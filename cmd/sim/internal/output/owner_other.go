//go:build !unix

package output

import (
	"io/fs"
	"os"
)

// giveTo gives a file the same owner as another. On this platform files belong to the owner of their directory, so it does nothing.
func giveTo(*os.File, fs.FileInfo) {}
