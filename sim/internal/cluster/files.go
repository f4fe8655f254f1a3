package cluster

import (
	"encoding/json"
	"path/filepath"

	"statefulsim/sim/internal/database/release"
	"statefulsim/sim/trace"
	"statefulsim/volume/files"
)

// releaseFile has the release of the database that last wrote the files beside it. It goes where they go: into snapshots, clones and backups.
const releaseFile = "release"

// refusesFiles returns why a database does not start on the files of its volume, or nil. If it starts, they are its own from now on.
func (p *Process) refusesFiles() *trace.Incompatible {
	own := release.Of(p.Sandbox.spec(p.Container).Image)
	disks := p.cluster().Disks
	if own.Major == 0 || p.disk == "" || disks.OpenFault(p.disk) != nil {
		return nil
	}
	file := filepath.Join(p.made(p.dir()), releaseFile)
	var last release.Release
	if text, err := files.ReadFile(file); err == nil && json.Unmarshal(text, &last) == nil {
		if last == own {
			return nil
		}
		if why := own.Starts(last); why != nil {
			return why
		}
	}
	if disks.Fault(p.disk, true) != nil {
		return nil
	}
	text, _ := json.Marshal(own) // plain data
	if err := files.WriteFile(file, text, 0o644); err != nil {
		p.cluster().Fail("write the release of "+p.Name(), err)
	}
	return nil
}
