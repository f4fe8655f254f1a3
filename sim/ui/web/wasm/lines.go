package wasm

import (
	"bytes"
	"encoding/binary"
	"maps"
	"slices"
)

// The layout of Go's table of functions. Its mark changes with the layout, and names the size of pointers too.
// Source: runtime/symtab.go:pcHeader, runtime/runtime2.go:_func.
const (
	tableMark = "\xf1\xff\xff\xff\x00\x00\x01\x08"

	// Within the header: the number of functions, and where its parts begin.
	atCount, atValues, atFunctions, headerSize = 8, 56, 64, 72
	// Within a function: where its values of stack sizes, files and lines are, how many more it has and where, and the rest that is about lines.
	atStack, atFiles, atLines, atMoreCount, atMore, atUnit, atFirstLine = 16, 20, 24, 28, 44, 32, 36
)

// forgetLines clears the files and line numbers in the memory of a program, which are 6% of its download. A stack then has only the names
// of functions, as the runtime allows for. The linker has no flag for this. A memory without a known table stays as it is.
func forgetLines(memory []byte) {
	table := tableIn(memory)
	if table == nil {
		return
	}
	order := binary.LittleEndian
	values, functions := table[order.Uint64(table[atValues:]):order.Uint64(table[atFunctions:])], table[order.Uint64(table[atFunctions:]):]
	needed := map[uint32]bool{0: true} // by where they begin in values; equal ones are shared
	for i := range order.Uint64(table[atCount:]) {
		f := functions[order.Uint32(functions[8*i+4:]):]
		needed[order.Uint32(f[atStack:])] = true
		for k := range order.Uint32(f[atMoreCount:]) {
			needed[order.Uint32(f[atMore+4*k:])] = true
		}
		for _, begin := range []uint32{order.Uint32(f[atFiles:]), order.Uint32(f[atLines:])} {
			if !needed[begin] {
				needed[begin] = false
			}
		}
		for _, field := range []int{atFiles, atLines, atUnit, atFirstLine} {
			order.PutUint32(f[field:], 0)
		}
	}
	begins := slices.Sorted(maps.Keys(needed))
	for i, end := range begins[1:] {
		if !needed[begins[i]] {
			clear(values[begins[i]:end])
		}
	}
}

// tableIn returns the memory from the table of functions on, or nil. In a header, the first part begins where the header ends.
func tableIn(memory []byte) []byte {
	const atNames = 32
	for {
		at := bytes.Index(memory, []byte(tableMark))
		if at < 0 || len(memory) < at+headerSize {
			return nil
		}
		if binary.LittleEndian.Uint64(memory[at+atNames:]) == headerSize {
			return memory[at:]
		}
		memory = memory[at+1:]
	}
}
