package wasm

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDataBecomeOneSegment(t *testing.T) {
	const (
		before = magic + "\x01\x00\x00\x00" + "\x05\x03\x01\x00\x01"
		data   = "\x0b\x8e\x80\x80\x80\x00" + "\x02" + "\x00\x41\x07\x0b\x01c" + "\x00\x41\x02\x0b\x02ab" // Go pads the length
		after  = "\x00\x02\x01x"
	)
	require.Equal(t, before+"\x0b\x0e\x01\x00\x41\x00\x0b\x08\x00\x00ab\x00\x00\x00c"+after, string(joined([]byte(before+data+after), forgetLines)))

	passive := before + "\x0b\x05\x01" + "\x01\x02ab"
	require.Equal(t, passive, string(joined([]byte(passive), forgetLines)))
	for end := range len(before + data) {
		cut := (before + data)[:end]
		require.Equal(t, cut, string(joined([]byte(cut), forgetLines)))
	}
}
