package script

import (
	"strings"

	"statefulsim/volume/files"
)

// share names the network share that may have had a file or a directory before the run, or returns "". What has the present year in its name is taken to be new.
func (p *Program) share(file string) string {
	if p.env.Share == nil || strings.Contains(file, p.Time().Format("2006")) {
		return ""
	}
	return p.env.Share(file)
}

// expect takes for granted that such a share has a directory which a script uses without making it, and says so.
func (p *Program) expect(dir string) {
	dir = p.absolute(dir)
	share := p.share(dir)
	if share == "" || p.isDirectory(dir) {
		return
	}
	if _, real := p.Mounted(dir); files.MkdirAll(real, 0o755) == nil { // an error shows when the directory is used
		p.assumes("the directory " + dir + " is assumed to exist on " + share + ": no script has made it, and without it the command fails")
	}
}
