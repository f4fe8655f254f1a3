package secret

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMaskingKeepsTheSyntaxOfScripts(t *testing.T) {
	masked := func(text string) string {
		text, _ = Masked(text, Find(text, nil).Spans, 0)
		return text
	}
	for script, want := range map[string]string{
		"password=first;token=second&&serve": "password=***;token=***&&serve",
		"password='a;b|c'; serve":            "password='***'; serve",
		"get_password ()\n{ :; }":            "get_password ()\n{ :; }",
		"password=a&b":                       "password=***",
		"fetch_token >out":                   "fetch_token >out",
		"cat <<E\npassword=a;b\nE":           "cat <<E\npassword=***\nE",
	} {
		for _, start := range []string{"#!/bin/sh\n", "sh" + Between + "-c" + Between + "\n"} {
			assert.Equal(t, start+want, masked(start+script))
		}
	}
	assert.Equal(t, "password=***", masked("password=a;b"), "a configuration file")
}
