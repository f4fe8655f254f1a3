//go:build !(linux && amd64 && go1.26 && !go1.27 && !portable)

package patch

import "errors"

var errOtherRuntime = errors.New("the order of maps and select is seeded only on Linux with amd64 and Go 1.26")

func (*Set) seedSelect() error { return errOtherRuntime }
func (*Set) seedMaps() error   { return errOtherRuntime }

func (*Set) shortJump(_, _ uintptr) (fits bool, err error) { return false, nil }
