//go:build !((linux || darwin || windows) && (amd64 || arm64))

package patch

import "errors"

func (*Set) divertNet() error {
	return errors.New("package net can be patched only on Linux, macOS and Windows, with amd64 or arm64")
}
