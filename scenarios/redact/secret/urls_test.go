package secret

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMaskURLs(t *testing.T) {
	for text, want := range map[string]string{
		"https://bot:hunter2@git.example/a.git?ref=v1":            "https://xxxxx@git.example/a.git?ref=v1",
		"git::https://sometoken@git.example/a//b":                 "git::https://xxxxx@git.example/a//b",
		"https://me@corp.example:p@ss@git.example/a":              "https://xxxxx@git.example/a",
		"https://bot:hun/ter#2@git.example/a":                     "https://xxxxx@git.example/a",
		"bot:hunter2@git.example/a?private_token=abc":             "xxxxx@git.example/a?private_token=xxxxx",
		`Get "http://a:1@[::1]:80/x?limit=5&X-Sig=a%2F.b=": EOF`:  `Get "http://xxxxx@[::1]:80/x?limit=5&X-Sig=xxxxx": EOF`,
		"see 'https://a.example/?t=1', or oci://u:p@b.example/c.": "see 'https://a.example/?t=xxxxx', or oci://xxxxx@b.example/c.",
	} {
		assert.Equal(t, want, MaskURLs(text))
		assert.Equal(t, want, MaskURLs(want))
	}
	for _, text := range []string{
		"ssh://git@git.example/a.git", "git@git.example:a/b.git", "oci://registry.example:5000/chart@sha256:abc",
		"postgres:16@sha256:abc", "https://a.example/@scope/b", "write to me@corp.example",
		"#port=5432", "true &&x=1", "/api/v1/pods?watch=true",
	} {
		assert.Equal(t, text, MaskURLs(text))
	}
}
