package dumpfile

import (
	"bytes"
	"io"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// This file passes over the text that a dump has around its documents.

// What kubectl writes to stderr, which 2>&1 puts into the dump: warnings (k8s.io/client-go rest/warnings.go), the lines
// of klog, and errors (k8s.io/kubectl pkg/cmd/util/helpers.go). Older versions of cluster-info dump say where it went.
var (
	notice  = lazy.Regexp(`^(\x1b\[[0-9;]*m)?(Warning:|[IWE]\d{4} \d\d:\d\d:\d\d|No resources found|Cluster info dumped to )`)
	failure = lazy.Regexp(`^(Error from server|Unable to connect to the server|error: [a-zA-Z]+ )`)
)

// skipMessage reports whether the line that was just read is a message of kubectl. It notes an error, which means that
// objects are missing. It does not quote one, since it names users and hosts.
func (s *stream) skipMessage(line []byte) (is bool, err error) {
	if bytes.HasPrefix(line, []byte("```")) { // the dump was copied from a ticket
		return true, nil
	}
	if len(line) == 0 || bytes.IndexByte([]byte("\x1bWIENCUe"), line[0]) < 0 { // the patterns are too slow for every line
		return false, nil
	}
	if failure.Match(line) {
		return true, s.skip(source.Problem{Pos: s.pos(s.line - 1), What: "kubectl printed an error here instead of objects",
			Cure: "fix that error and take the dump again, or use sim snapshot"})
	}
	return notice.Match(line), nil
}

// skipLogs reports whether a line begins the logs of a container, and skips them. kubectl cluster-info dump prints them
// between its lists (k8s.io/kubectl pkg/cmd/clusterinfo/clusterinfo_dump.go).
func (s *stream) skipLogs(line []byte) (is bool, err error) {
	of, is := bytes.CutPrefix(line, []byte("==== START logs for "))
	if !is {
		return false, nil
	}
	for end := []byte("==== END logs for " + string(of)); err == nil && !bytes.HasSuffix(line, end); {
		// Logs may be most of the file, so all buffered lines before the end go at once.
		buffered, _ := s.in.Peek(s.in.Buffered())
		logs, _, _ := bytes.Cut(buffered, end)
		s.line += bytes.Count(logs, []byte("\n"))
		_, _ = s.in.Discard(bytes.LastIndexByte(logs, '\n') + 1) // they were peeked
		s.filler.bytes = 0
		line, err = s.readLine()
	}
	if err == io.EOF {
		err = errCutOff
	}
	return true, err
}

// yamlStart matches a line that shows that a text is YAML.
var yamlStart = lazy.Regexp(`^(-|\{|"?(apiVersion|kind|items|metadata)"?:)`)

// linesAboveJSON reports whether a text is JSON, perhaps below some lines such as a warning or a shell's prompt.
func linesAboveJSON(text []byte) (lines int, isJSON bool) {
	if beginsJSON(text) {
		return 0, true
	}
	hasOtherText := false // JSON below nothing but comments is YAML too, and may go on as that
	for line := range bytes.Lines(text) {
		if isBracket := line[0] == '{' || line[0] == '['; isBracket && beginsJSON(text) {
			return lines, hasOtherText
		}
		if yamlStart.Match(line) {
			break
		}
		text, lines, hasOtherText = text[len(line):], lines+1, hasOtherText || !isBlankOrComment(line)
	}
	return 0, false
}

func isBlankOrComment(line []byte) bool {
	line = bytes.TrimSpace(line)
	return len(line) == 0 || line[0] == '#'
}

// jsonStart tells JSON from YAML in flow style, whose keys need no quotes.
var jsonStart = lazy.Regexp(`^\s*[\[{][\[{\s]*(["\]}]|$)`)

// plainKey matches a text with a key without quotes, after others that have them.
var plainKey = lazy.Regexp(`^(?:[^"]|"(?:[^"\\]|\\.)*")*?[,{]\s*[A-Za-z]+: `)

func beginsJSON(text []byte) bool {
	text = text[:min(len(text), sniffed)]
	return jsonStart.Match(text) && !plainKey.Match(text)
}

// documents reads a text in either format.
func (s *stream) documents() error {
	start, _ := s.in.Peek(s.in.Size()) // the next read repeats an error
	above, isJSON := linesAboveJSON(start)
	if !isJSON {
		return s.yaml()
	}
	for range above {
		line, _ := s.readLine() // it was peeked
		isMessage, err := s.skipMessage(line)
		if !isMessage && !isBlankOrComment(line) {
			err = s.skip(source.Problem{Pos: s.pos(s.line - 1), What: "this line is not part of the JSON below it", Cure: "remove it"})
			s.strayLines = append(s.strayLines, s.pos(s.line-1))
		}
		if err != nil {
			return err
		}
	}
	return s.json()
}
