package wasm

import (
	"encoding/binary"
	"strings"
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

func TestUnusedFunctionsLeave(t *testing.T) {
	sized := func(content string) string { return string(binary.AppendUvarint(nil, uint64(len(content)))) + content }
	const before, used, data = magic + "\x01\x00\x00\x00" + "\x02\x01\x01", "\x03\x00\x01\x0b", "\x0b\x01\x00" // one import
	names := "\x05"
	for i, name := range []string{"crypto_tls.__Conn_.Read", "crypto_tls.init", leave, "k8s.io_api_core_v1.__Pod_.Unmarshal", "k8s.io_api_core_v1.__Pod_.UnmarshalJSON"} {
		names += string(rune(i+1)) + sized(name)
	}
	program := before + "\x0a" + sized("\x05"+strings.Repeat(used, 5)) + data + "\x00" + sized("\x04name\x01"+sized(names))
	const jump = "\x06\x00\x41\x00\x10\x03\x0b"
	require.Equal(t, before+"\x0a"+sized("\x05"+jump+used+used+jump+used)+data, string(hollowed([]byte(program))))
	for end := range len(program) {
		require.Equal(t, program[:end], string(hollowed([]byte(program[:end]))))
	}
}
