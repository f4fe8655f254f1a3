package runner

import (
	"cmp"
	"fmt"

	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/check/confined"
)

// Software reads the profiles in some directories on top of the built-in ones. Without any it returns nil.
func Software(dirs []string) (all *profile.Catalogue, err error) {
	root := confined.Of(dirs...)
	defer root.Close()
	for _, dir := range dirs {
		if all, err = cmp.Or(all, profile.Builtin()).With(root.FS(dir), dir); err != nil {
			return nil, fmt.Errorf("--software: %w", err)
		}
	}
	return all, nil
}
