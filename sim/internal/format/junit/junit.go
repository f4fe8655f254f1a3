// Package junit writes test results in the XML format that CI systems read. There is no common schema, so it uses only elements and
// attributes that all of them support.
package junit

import (
	"encoding/xml"
	"io"
	"strconv"
	"time"

	"statefulsim/sim/engine/defect"
)

// Suite is a group of tests.
type Suite struct {
	Name       string      `xml:"name,attr"`
	Tests      int         `xml:"tests,attr"`
	Failures   int         `xml:"failures,attr"`
	Errors     int         `xml:"errors,attr"`         // the tests that a bug in sim has ended
	Skipped    int         `xml:"skipped,attr"`        // always 0; some readers require both attributes
	Time       string      `xml:"time,attr,omitempty"` // see Seconds
	Properties *Properties `xml:"properties"`
	Cases      []Case      `xml:"testcase"`
	Out        string      `xml:"system-out,omitempty"` // what happened in the suite as a whole
}

// Properties has additional data of a suite.
type Properties struct {
	All []Property `xml:"property"`
}

// Property is a name with its value.
type Property struct {
	Name  string `xml:"name,attr"`
	Value string `xml:"value,attr"`
}

// Case is a test.
type Case struct {
	Class   string   `xml:"classname,attr"`
	Name    string   `xml:"name,attr"`
	Time    string   `xml:"time,attr,omitempty"` // see Seconds
	Failure *Failure `xml:"failure"`
	Error   *Failure `xml:"error"`
	Out     string   `xml:"system-out,omitempty"` // the output of a test that passed
}

// Failure is the reason why a test failed, as a short message and with details.
type Failure struct {
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

// Seconds returns a duration in the format of the attribute time.
func Seconds(d time.Duration) string { return strconv.FormatFloat(d.Seconds(), 'f', 3, 64) }

// Add adds a test to the suite and updates its counters.
func (s *Suite) Add(test Case) {
	s.Cases = append(s.Cases, test)
	s.Tests++
	if test.Failure != nil {
		s.Failures++
	}
	if test.Error != nil {
		s.Errors++
	}
}

// OfBugs returns a suite with an error for each item that has a bug; no suite if there are none.
func OfBugs(bugs defect.List) []Suite {
	if len(bugs) == 0 {
		return nil
	}
	s := Suite{Name: "sim: bugs"}
	for _, b := range bugs {
		s.Add(Case{Class: "bugs", Name: b.Item, Error: &Failure{Message: b.Message, Text: b.Stack}})
	}
	return []Suite{s}
}

// Write writes a document of several suites. Characters that are not valid in XML are replaced by U+FFFD. The error is that of w.
func Write(w io.Writer, suites []Suite) error {
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	document := struct {
		XMLName  xml.Name `xml:"testsuites"`
		Tests    int      `xml:"tests,attr"`
		Failures int      `xml:"failures,attr"`
		Errors   int      `xml:"errors,attr"`
		Suites   []Suite  `xml:"testsuite"`
	}{Suites: suites}
	for i := range suites {
		document.Tests += suites[i].Tests
		document.Failures += suites[i].Failures
		document.Errors += suites[i].Errors
	}
	out := xml.NewEncoder(w)
	out.Indent("", "  ")
	if err := out.Encode(document); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}
