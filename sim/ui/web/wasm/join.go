package wasm

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// joined returns a program whose data are one segment. Go's linker cuts them into 100,000 to leave out the zeros, but the addresses of those
// segments compress far worse than the zeros do. edit may change the memory that they fill. A program that is laid out otherwise is returned as it is.
//
// Source: WebAssembly Core Specification, 5.5 Modules.
func joined(program []byte, edit func(memory []byte)) []byte {
	const header, dataSection = 8, 11
	for r := bytes.NewBuffer(program[min(header, len(program)):]); r.Len() > 0; {
		before := program[:len(program)-r.Len()]
		id := r.Next(1)[0]
		content, ok := sized(r)
		if !ok {
			break
		}
		if id != dataSection {
			continue
		}
		if memory, ok := memoryOf(bytes.NewBuffer(content)); ok {
			edit(memory)
			one := append(binary.AppendUvarint([]byte("\x01"+segmentBegin+"\x00"+addressEnd), uint64(len(memory))), memory...)
			return slices.Concat(before, []byte{dataSection}, binary.AppendUvarint(nil, uint64(len(one))), one, r.Bytes())
		}
	}
	return program
}

// A segment for the first memory is: segmentBegin, its address, addressEnd, its length, and its bytes.
const segmentBegin, addressEnd = "\x00\x41", "\x0b"

// memoryOf returns the memory that the segments of a data section fill.
func memoryOf(r *bytes.Buffer) (memory []byte, ok bool) {
	const highest = 1 << 30
	count, err := binary.ReadUvarint(r)
	if err != nil {
		return nil, false
	}
	for range count {
		begin := string(r.Next(len(segmentBegin)))
		address, err := binary.ReadUvarint(r) // it is signed, but never negative
		end := string(r.Next(len(addressEnd)))
		data, ok := sized(r)
		if begin != segmentBegin || end != addressEnd || err != nil || !ok || address > highest {
			return nil, false
		}
		memory = append(memory, make([]byte, max(0, int(address)+len(data)-len(memory)))...)
		copy(memory[address:], data) // the segments are not in order
	}
	return memory, true
}

// sized reads a length, and as many bytes.
func sized(r *bytes.Buffer) (data []byte, ok bool) {
	length, err := binary.ReadUvarint(r)
	if err != nil || length > uint64(r.Len()) {
		return nil, false
	}
	return r.Next(int(length)), true
}
