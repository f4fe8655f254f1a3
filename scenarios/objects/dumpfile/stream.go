package dumpfile

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"strings"

	"statefulsim/scenarios/source"
)

// stream splits a text into documents, and lists into their items.
type stream struct {
	*Reader
	file string
	in   *bufio.Reader
	line int // the number of the next one

	buffer   []byte
	kindless []item // of the present list, whose kind may come last
}

// item is an object as compact JSON.
type item struct {
	json string
	pos  source.Pos
}

func (s *stream) pos(line int) source.Pos { return source.Pos{File: s.file, Line: line, Column: 1} }

// readLine returns the next line, which is valid until the next call. Of a very long line it returns the beginning.
func (s *stream) readLine() ([]byte, error) {
	line, err := s.in.ReadSlice('\n')
	if err == bufio.ErrBufferFull {
		s.buffer = append(s.buffer[:0], line...)
		for err == bufio.ErrBufferFull && len(s.buffer) <= longest {
			line, err = s.in.ReadSlice('\n')
			s.buffer = append(s.buffer, line...)
		}
		line = s.buffer
	}
	if s.line++; err == bufio.ErrBufferFull || err == io.EOF && len(line) > 0 {
		err = nil
	}
	return bytes.TrimSuffix(line, []byte("\n")), err
}

// json reads any number of objects and arrays.
func (s *stream) json() error {
	for {
		c, err := s.peek()
		switch {
		case err == io.EOF:
			return nil
		case err != nil:
			return err
		case c == '{':
			err = s.jsonDocument()
		case c == '[':
			if err = s.jsonItems(); err == nil {
				err = s.endDocument(item{json: "{}"}, true)
			}
		default:
			err = s.between()
		}
		if err == io.EOF {
			return errCutOff
		} else if err != nil {
			return err
		}
	}
}

// between reads a line between two documents of JSON.
func (s *stream) between() error {
	line, err := s.readLine()
	if err != nil {
		return err
	} else if bytes.HasPrefix(line, []byte("#")) {
		return nil
	} else if string(line) == "---" || bytes.HasPrefix(line, []byte("--- #")) { // any YAML may follow
		return s.yaml()
	}
	if is, err := s.skipLogs(line); is {
		return err
	}
	if is, err := s.skipMessage(line); is {
		return err
	}
	return s.notJSON(s.line - 1)
}

func (s *stream) notJSON(line int) source.Problems {
	return source.Problems{{Pos: s.pos(line), What: "this is not JSON", Cure: anew}}
}

// peek skips blanks and separators, and returns the next byte.
func (s *stream) peek() (byte, error) {
	for {
		c, err := s.in.ReadByte()
		switch {
		case err != nil:
			return 0, err
		case c == '\n':
			s.line++
		case c != ' ' && c != '\t' && c != ',' && c != ':':
			return c, s.in.UnreadByte()
		}
	}
}

// until reads an opening bracket, and calls read until the closing one comes.
func (s *stream) until(closing byte, read func() error) error {
	for _, err := s.in.ReadByte(); ; err = read() {
		if err != nil {
			return err
		}
		if c, err := s.peek(); err != nil || c == closing {
			_, _ = s.in.Discard(1) // it was peeked
			return err
		}
	}
}

func (s *stream) jsonDocument() error {
	rest, isList, line := []byte{'{'}, false, s.line
	err := s.until('}', func() error {
		key, err := s.jsonValue()
		if err != nil {
			return err
		}
		if c, _ := s.peek(); key == `"items"` && c == '[' {
			isList = true
			return s.jsonItems()
		}
		value, err := s.jsonValue()
		if rest = append(rest, key+":"+value+","...); len(rest) > longest {
			return errTooLong
		}
		return err
	})
	if err != nil {
		return err
	}
	if rest = append(bytes.TrimSuffix(rest, []byte(",")), '}'); !json.Valid(rest) {
		return s.notJSON(line)
	}
	return s.endDocument(item{string(rest), s.pos(line)}, isList)
}

func (s *stream) jsonItems() error {
	return s.until(']', func() error {
		line := s.line
		value, err := s.jsonValue()
		if err != nil {
			return err
		} else if !json.Valid(s.buffer) {
			return s.skip(s.notJSON(line)[0])
		}
		return s.item(item{value, s.pos(line)})
	})
}

// jsonValue returns the next value without blanks. It only counts brackets, so that it finds the end of a value with a mistake.
func (s *stream) jsonValue() (string, error) {
	out, depth, quoted, escaped, done := s.buffer[:0], 0, false, false, false
	for !done {
		if _, err := s.in.Peek(1); err != nil {
			return "", err
		}
		chunk, _ := s.in.Peek(s.in.Buffered())
		used := 0
		for ; used < len(chunk) && !done; used++ {
			c := chunk[used]
			switch {
			case c == '\n':
				s.line++
				quoted, done = false, depth == 0
				continue
			case escaped:
				escaped = false
			case quoted:
				escaped, quoted = c == '\\', c != '"'
				done = !quoted && depth == 0
			case c == ' ' || c == '\t':
				continue
			case c == '"':
				quoted = true
			case c == '{' || c == '[':
				depth++
			case depth == 0 && len(out) > 0 && (c == '}' || c == ']' || c == ','): // it ends a number or a word
				used, done = used-1, true
				continue
			case c == '}' || c == ']':
				depth--
				done = depth <= 0
			}
			out = append(out, c)
		}
		if _, _ = s.in.Discard(used); len(out) > longest {
			return "", errTooLong
		}
	}
	s.buffer = out
	return string(out), nil
}

// document is a document of YAML that is being read.
type document struct {
	rest, item         []byte // the lines outside of the list, and those of the present item
	restLine, itemLine int
	isList, inList     bool
	hasVersion         bool
	indent             int // of the dashes of the list
}

// yaml reads any number of documents.
func (s *stream) yaml() error {
	var d document
	for {
		line, err := s.readLine()
		if err == io.EOF {
			return s.endYAML(&d)
		} else if err != nil {
			return err
		}
		if err := s.yamlLine(&d, line); err != nil {
			return err
		}
		if len(d.rest) > longest || len(d.item) > longest {
			return errTooLong
		}
	}
}

func (s *stream) yamlLine(d *document, line []byte) error {
	indent := 0
	for indent < len(line) && line[indent] == ' ' {
		indent++
	}
	text := line[indent:]
	isBlank := len(text) == 0 || text[0] == '#'
	if len(d.item) > 0 && (indent > d.indent || isBlank) {
		d.item = append(append(d.item, line...), '\n')
		return nil
	}
	if err := s.endItem(d); err != nil {
		return err
	}
	if isLogs, err := s.skipLogs(line); isLogs {
		return errors.Join(err, s.endYAML(d))
	}
	if isMessage, err := s.skipMessage(line); isMessage {
		return err
	}
	isVersion := bytes.HasPrefix(line, []byte("apiVersion:"))
	switch {
	case isBlank && (d.inList || len(d.rest) == 0):
		return nil
	case isItem(string(text[:min(len(text), 2)])) && (d.inList || len(d.rest) == 0):
		d.isList, d.inList, d.indent, d.itemLine = true, true, indent, s.line-1
		d.item = append(append(d.item, line...), '\n')
		return nil
	case string(bytes.TrimRight(line, " ")) == "items:":
		d.isList, d.inList = true, true
		return nil
	case string(line) == "---", string(line) == "...", bytes.HasPrefix(line, []byte("--- ")):
		return s.endYAML(d)
	case isVersion && d.hasVersion: // the outputs of several commands, appended to one file
		if err := s.endYAML(d); err != nil {
			return err
		}
	}
	if len(d.rest) == 0 {
		d.restLine = s.line - 1
	}
	d.rest, d.inList, d.hasVersion = append(append(d.rest, line...), '\n'), false, d.hasVersion || isVersion
	return nil
}

func (s *stream) endItem(d *document) error {
	if len(d.item) == 0 {
		return nil
	}
	list, problem := s.Reader.yaml.convert(string(d.item), s.pos(d.itemLine))
	if d.item = d.item[:0]; problem != nil {
		return s.skip(*problem)
	}
	for _, value := range members(list) {
		return s.item(item{value.in(list), s.pos(d.itemLine)})
	}
	return nil
}

func (s *stream) endYAML(d *document) error {
	if err := s.endItem(d); err != nil {
		return err
	}
	was, rest := *d, "{}"
	if *d = (document{}); len(was.rest) > 0 {
		var problem *source.Problem
		if rest, problem = s.Reader.yaml.convert(string(was.rest), s.pos(was.restLine)); problem != nil {
			return s.skip(*problem)
		}
	}
	if was.isList && was.hasVersion && field(rest, "kind") == "" { // kubectl prints it after the items
		return errCutOff
	}
	return s.endDocument(item{rest, s.pos(was.restLine)}, was.isList)
}

// endDocument takes what a document has besides the items that were read.
func (s *stream) endDocument(rest item, isList bool) error {
	s.filler.documents++
	if version := text(rest.json, "info", "gitVersion"); version != "" { // cluster_version.json of a support bundle
		s.version = version
	}
	if own := field(rest.json, ownKey); own != "" {
		if s.own = new(header); json.Unmarshal([]byte(own), s.own) != nil {
			return errors.New("its key " + ownKey + " is not as sim writes it")
		}
	}
	s.hasOldLists = s.hasOldLists || field(rest.json, "Items") != ""
	if !isList && field(rest.json, "items") == "" {
		return s.add(rest, text(rest.json, "apiVersion"), text(rest.json, "kind"))
	}
	items := field(rest.json, "items") // of YAML in another layout
	for _, value := range members(items) {
		if err := s.item(item{value.in(items), rest.pos}); err != nil {
			return err
		}
	}
	return s.endList(rest.json)
}

func (s *stream) item(i item) error {
	s.filler.documents++
	if field(i.json, "metadata") == "" {
		return s.spend(0)
	}
	if kind := text(i.json, "kind"); kind != "" {
		version := text(i.json, "apiVersion")
		if version == "" {
			return s.skipUntyped(i)
		}
		return s.add(i, version, kind)
	}
	s.kindless, s.waiting, s.filler = append(s.kindless, i), s.waiting+1, filler{}
	return s.spend(len(i.json))
}

func (s *stream) skipUntyped(i item) error {
	return s.skip(source.Problem{Pos: i.pos, What: "this item lacks its apiVersion or its kind", Cure: "add it, or take a new dump"})
}

// endList takes the items that have the kind of their list, such as PodList, or else that of their file.
func (s *stream) endList(rest string) error {
	version, kind := text(rest, "apiVersion"), strings.TrimSuffix(text(rest, "kind"), "List")
	if kind == "" {
		version, kind = kindOfFile(s.file)
	}
	if known, is := registered(version, kind); is {
		s.list(known)
	}
	items := s.kindless
	s.kindless, s.waiting = nil, 0
	for _, i := range items {
		s.kept -= int64(len(i.json))
		var err error
		if kind == "" && text(rest, "kind") == "List" { // a bare array may be other data of a bundle
			err = s.skipUntyped(i)
		} else {
			err = s.add(i, version, kind)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
