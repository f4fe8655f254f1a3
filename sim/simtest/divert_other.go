//go:build !((linux || darwin || windows) && (amd64 || arm64))

package simtest

import "errors"

func divert() (undo func(), err error) {
	return func() {}, errors.New("simtest can divert package net only on Linux, macOS and Windows, with amd64 or arm64: run the test there")
}
