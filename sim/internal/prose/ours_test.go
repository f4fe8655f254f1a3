package prose

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// kubernetes is the directory in which Kubernetes' own messages are made.
const kubernetes = "controller/"

// verbatimPaths are the directories and files whose English is meant to be read by code.
var verbatimPaths = []string{
	kubernetes,
	"network/",                  // the description of a rule seeds its choices
	"scenarios/lang/follows.go", // "mysql in west"
	"scenarios/lang/target.go",  // "the primary of mysql"
	"scenarios/redact/",         // the words by which secrets are recognised
	"sim/internal/propose/",     // PromQL
	"sim/ui/command/",           // "cut mysql-0 from mysql-1"
}

// quoteLength is the number of words that tells a quotation from a coincidence.
const quoteLength = 3

// ours returns the sentences that sim is free to reword. It leaves out those that contain an expected phrase.
func ours(all []sentence, expected []string) []sentence {
	var messages strings.Builder
	for _, s := range all {
		if strings.HasPrefix(s.file, kubernetes) {
			messages.WriteString(s.text + "\n")
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(s sentence) bool {
		isVerbatim := slices.ContainsFunc(verbatimPaths, func(p string) bool { return strings.HasPrefix(s.file, p) })
		isExpected := slices.ContainsFunc(expected, func(p string) bool { return strings.Contains(s.text, p) })
		return isVerbatim || isExpected || isQuotation(s.text, messages.String())
	})
}

func isQuotation(text, source string) bool {
	isFragment := strings.TrimSpace(text) != text || strings.Contains(text, "%") // a sentence is made from it
	return !isFragment && len(strings.Fields(text)) >= quoteLength && strings.Contains(source, text)
}

var expectation = regexp.MustCompile(`(?:contains\(|With\(|(?:message|trouble) == |fails: )"([^"]+)"|` +
	`(?:fails|teaches|words): ([^"].*?)(?:, kubectl|}|\n)`)

// expectedPhrases returns what scenarios look for in messages, as users may, and the topics that they name.
// A message is made of several literals, so each run of quoteLength words is a phrase.
func expectedPhrases(t *testing.T, scenarios []string) (phrases []string) {
	for _, scenario := range scenarios {
		text, err := os.ReadFile(scenario)
		require.NoError(t, err)
		for _, found := range expectation.FindAllStringSubmatch(string(text), -1) {
			words := strings.Fields(found[1] + found[2])
			length := min(quoteLength, len(words))
			for i := 0; length > 1 && i+length <= len(words); i++ {
				phrases = append(phrases, strings.Join(words[i:i+length], " "))
			}
		}
	}
	return phrases
}

func TestWhichSentencesAreOurs(t *testing.T) {
	own := []sentence{
		{file: "sim/why/a.go", text: "the pod waits for its volume"},
		{file: "sim/why/a.go", text: " is not bound"},
		{file: "sim/why/a.go", text: "not bound"},
	}
	others := []sentence{
		{file: "controller/scheduler/a.go", text: "PVC %s is not bound"},
		{file: "sim/why/a.go", text: "is not bound"},
		{file: "sim/why/a.go", text: "the disk is full"},
	}
	assert.Equal(t, own, ours(slices.Concat(own, others), []string{"disk is full"}))
}

func TestVerbatimPathsExist(t *testing.T) {
	for _, path := range verbatimPaths {
		_, err := os.Stat(filepath.Join(moduleRoot, path))
		assert.NoError(t, err)
	}
}
