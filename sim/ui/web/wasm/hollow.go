package wasm

import (
	"bytes"
	"encoding/binary"
	"regexp"
	"slices"
)

// Go's linker keeps each method that some interface could call. So a type that an initialiser of Kubernetes merely mentions brings all of TLS, and
// each type of the API its codec for protobuf. A run uses neither. These are their functions, as the section of names spells them.
var (
	unused = regexp.MustCompile(`^(crypto_(tls|hpke|rsa|ecdsa|ecdh|internal_fips140_(nistec|nistec_fiat|rsa|ecdsa|ecdh|mlkem|bigmod))\.|` +
		`crypto_x509\.(__|Parse|parse)|encoding_asn1\.(parse|make)|vendor_golang.org_x_(crypto_cryptobyte|net_dns_dnsmessage|net_idna)\.|` +
		`k8s\.io_api\w*\.\w+\.(Unmarshal|Marshal|MarshalToSizedBuffer)$)`)
	initialises = regexp.MustCompile(`\.init\b`)
)

const leave = module + "_controller_slim.Leave"

// hollowed returns a slim program without its section of names, and in which each unused function only calls slim.Leave. If one is called after
// all, the whole program takes over. A program that is laid out otherwise is returned as it is.
//
// Source: WebAssembly Core Specification, 5.5 Modules and 7.4.1 Name Section.
func hollowed(program []byte) []byte {
	const header, customSection, importSection, codeSection = 8, 0, 2, 10
	var imported uint64 // all of Go's imports are functions, and these are numbered first
	var names map[uint64]string
	var before, code, after []byte
	for r := bytes.NewBuffer(program[min(header, len(program)):]); r.Len() > 0; {
		at := len(program) - r.Len()
		id := r.Next(1)[0]
		content, ok := sized(r)
		switch named, is := bytes.CutPrefix(content, []byte("\x04name\x01")); {
		case !ok:
			return program
		case id == importSection:
			imported, _ = binary.Uvarint(content)
		case id == codeSection:
			before, code = program[:at], content
		case id == customSection && is:
			names = namesIn(bytes.NewBuffer(named))
		case code != nil:
			after = append(after, program[at:len(program)-r.Len()]...)
		}
	}
	var jump []byte
	for index, name := range names {
		if name == leave { // no locals; i32.const 0, which enters a function of Go at its start; call; end
			jump = append(binary.AppendUvarint([]byte{0, 0x41, 0, 0x10}, index), 0x0b)
		}
	}
	r := bytes.NewBuffer(code)
	count, err := binary.ReadUvarint(r)
	if err != nil || jump == nil {
		return program
	}
	code = binary.AppendUvarint(nil, count)
	for i := range count {
		body, ok := sized(r)
		if !ok {
			return program
		}
		if name := names[imported+i]; unused.MatchString(name) && !initialises.MatchString(name) {
			body = jump
		}
		code = append(binary.AppendUvarint(code, uint64(len(body))), body...)
	}
	return slices.Concat(before, []byte{codeSection}, binary.AppendUvarint(nil, uint64(len(code))), code, after)
}

// namesIn reads the names of functions, by their index.
func namesIn(r *bytes.Buffer) map[uint64]string {
	content, _ := sized(r)
	names := map[uint64]string{}
	r = bytes.NewBuffer(content)
	for _, err := binary.ReadUvarint(r); err == nil && r.Len() > 0; { // first comes their number
		var index uint64
		index, err = binary.ReadUvarint(r)
		name, _ := sized(r)
		names[index] = string(name)
	}
	return names
}
