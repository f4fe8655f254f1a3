package main

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// mostDownload is the limit for the simulator that every visitor gets, in bytes on the wire.
// With the page and the files for offline use, a first visit then stays below 15 MB.
const mostDownload = 12.8e6

// writeSite lets the program write the site for the browser. It builds the simulator from the commit.
func (r *release) writeSite(own program) (fs.FS, error) {
	dir := filepath.Join(r.work, "site")
	cmd := r.command(own.file, "web", dir, "--smallest", "--url", r.urls.site, "--repository", r.urls.repository)
	cmd.Dir, cmd.Env = r.source, r.environment()
	if out, err := cmd.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("sim web: %w\n%s", err, out)
	}
	return os.DirFS(dir), nil
}

// packSite writes the archive of the site. It returns the files that the other packages need, so that sim web works from them.
func (r *release) packSite(site fs.FS) (simulator []file, err error) {
	var all []file
	err = fs.WalkDir(site, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := fs.ReadFile(site, name)
		all = append(all, file{name: name, data: data, mode: 0o644})
		return err
	})
	if err != nil {
		return nil, err
	}
	for _, f := range all {
		if path.Ext(f.name) == ".bin" && !strings.HasSuffix(f.name, "-whole.bin") && len(f.data) > mostDownload {
			return nil, fmt.Errorf("the simulator for the browser has %.1f MB, and the limit is %.1f MB", float64(len(f.data))/1e6, mostDownload/1e6)
		}
		if forDisk, _ := path.Match("simulator/sim-*.js", f.name); path.Dir(f.name) == "simulator" && !forDisk { // sim web makes that of the others
			f.name = path.Join("share/sim", f.name)
			simulator = append(simulator, f)
		}
	}
	name := fmt.Sprintf("sim_%s_web", r.version)
	return simulator, written(filepath.Join(r.out, name+".zip"), func(out io.Writer) error { return writeZip(out, name, all, r.at) })
}
