package secret

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestMaskingKeepsTheSyntaxOfScripts(t *testing.T) {
	masked := func(text string) string {
		text, _ = Masked(text, Find(text, nil).Spans, 0)
		return text
	}
	for script, want := range map[string]string{
		"password=first;token=second&&serve": "password=***;******&&***",
		"password='a;b|c'; serve":            "password='***'; serve",
		"get_password ()\n{ :; }":            "get_password ()\n{ :; }",
		"password=a&b":                       "password=***&***",
		"password=a; serve":                  "password=***; serve",
		"password=a$(cat b)":                 "password=***$(*** b)",
		`password="a$(cat b)c"`:              `password="***$(*** ***)***"`,
		`password=a"b c"`:                    `password=***"***"`,
		"# password=a;b":                     "# password=***",
		"password=a(b":                       "password=***",
		"mysql -pa>/b 2>&1":                  "mysql -p***>*** 2>&1",
		"fetch_token >out":                   "fetch_token >out",
		"cat <<E\npassword=a;b\nE":           "cat <<E\npassword=***\nE",
	} {
		for _, start := range []string{"#!/bin/sh\n", "sh" + Between + "-c" + Between + "\n"} {
			assert.Equal(t, start+want, masked(start+script))
		}
	}
	assert.Equal(t, "password=***", masked("password=a;b"), "a configuration file")
}

func TestSpansOfBrokenScriptsAreInOrder(t *testing.T) {
	pieces := append(strings.Fields(`password= token: -p a é ; & | > ( ) " ' \ \" $a ${a:- } $( # <<E <<-'E' $'`),
		" ", "`", "\n", "\r\n", "\nE\n", "sh -c ", "eval ", "mysql ", "sh ", Between)
	rapid.Check(t, func(t *rapid.T) {
		text, end := strings.Join(rapid.SliceOfN(rapid.SampledFrom(pieces), 4, 16).Draw(t, "text"), "")+" pw=a", 0
		for _, s := range FindInScript(text, nil).Spans {
			require.True(t, end <= s.From && s.From <= s.To && s.To <= len(text), "%q", text)
			end = s.To
		}
	})
}
