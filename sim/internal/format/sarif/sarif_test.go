package sarif

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func written(t *testing.T, l Log) string {
	var out strings.Builder
	require.NoError(t, l.Write(&out))
	return out.String()
}

// The expected document is valid by the schema that it names. That allows no other keys, and no null in place of a list.
func TestDocument(t *testing.T) {
	rule := Rule{ID: "a-rule", Level: Warning, Title: "A title.", When: "When {x}.", Why: "Why."}
	f := Finding{Rule: rule, Level: Error, About: "db", At: Location{"a: b/ü#1%.yaml", 3, 5}, Message: []Paragraph{{Text: "{0} [a](1) \\ @b\n"}, {}, {Code: "a: {b: c}\n```"}}}
	assert.JSONEq(t, `{"$schema": "`+schema+`", "version": "2.1.0", "runs": [{
		"tool": {"driver": {"name": "sim", "version": "v1", "rules": [{
			"id": "a-rule", "defaultConfiguration": {"level": "warning"}, "properties": {"tags": ["reliability"]},
			"shortDescription": {"text": "A title."}, "fullDescription": {"text": "When {{x}}."},
			"help": {"text": "When {{x}}.\n\nWhy.", "markdown": "When {{x}}.\n\nWhy."}}]}},
		"invocations": [{"executionSuccessful": true}], "columnKind": "unicodeCodePoints", "properties": {"verdict": "FAIL"},
		"results": [{
			"ruleId": "a-rule", "ruleIndex": 0, "level": "error",
			"message": {
				"text": "{{0}} \\[a\\](1) \\\\ @b\\\\u000a\n\na: {{b: c}}\n`+"```"+`",
				"markdown": "{{0}} \\[a\\](1) \\\\ @<!-- -->b\\\\u000a\n\n`+"````\\na: {{b: c}}\\n```\\n````"+`"},
			"locations": [{"physicalLocation": {
				"artifactLocation": {"uri": "./a:%20b/%C3%BC%231%25.yaml", "uriBaseId": "%SRCROOT%"}, "region": {"startLine": 3, "startColumn": 5}}}],
			"partialFingerprints": {"primaryLocationLineHash": "1077f451fd1bc1a3:1"}}]}]}`,
		written(t, Log{Version: "v1", Verdict: "FAIL", Findings: []Finding{f}}))
}

func TestNothingFound(t *testing.T) {
	out := written(t, Log{Unfinished: true})
	for _, want := range []string{`"results": []`, `"rules": []`, `"executionSuccessful": false`} {
		assert.Contains(t, out, want)
	}
}

func TestRulesOnceAndFingerprintsApart(t *testing.T) {
	a, b := Rule{ID: "a", When: strings.Repeat("ü", 2000)}, Rule{ID: "b"}
	var log struct {
		Runs []struct {
			Tool struct {
				Driver struct {
					Rules []struct{ FullDescription struct{ Text string } }
				}
			}
			Results []struct {
				RuleIndex           int
				PartialFingerprints struct{ PrimaryLocationLineHash string }
				Locations           []struct {
					PhysicalLocation struct{ Region map[string]int }
				}
			}
		}
	}
	require.NoError(t, json.Unmarshal([]byte(written(t, Log{Findings: []Finding{{Rule: a}, {Rule: b}, {Rule: a}, {Rule: a, About: "another"}}})), &log))
	run, hashes := log.Runs[0], map[string]bool{}
	require.Len(t, run.Tool.Driver.Rules, 2)
	assert.Less(t, len([]rune(run.Tool.Driver.Rules[0].FullDescription.Text)), 1024)
	for i, r := range run.Results {
		assert.Equal(t, []int{0, 1, 0, 0}[i], r.RuleIndex)
		assert.Equal(t, map[string]int{"startLine": 1}, r.Locations[0].PhysicalLocation.Region)
		hashes[r.PartialFingerprints.PrimaryLocationLineHash] = true
	}
	assert.Len(t, hashes, 4)
}
