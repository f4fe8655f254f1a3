package web

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"

	"statefulsim/controller/lazy"
)

var (
	ownPolicy = lazy.Regexp(`<meta http-equiv="Content-Security-Policy"[^>]*>\n?`)
	inline    = lazy.Regexp(`(?s)<script>(.*?)</script>|<style>(.*?)</style>`)
)

// guarded returns a page with the site's policy, before anything that the policy is about.
func guarded(page []byte) []byte {
	const charset = `<meta charset="utf-8">`
	before, after, found := bytes.Cut(page, []byte(charset))
	if !found {
		panic("a page of the site lacks " + charset)
	}
	if at := ownPolicy.FindIndex(after); at != nil {
		after = append(after[:at[0]:at[0]], after[at[1]:]...)
	}
	meta := "\n" + `<meta http-equiv="Content-Security-Policy" content="` + policyOf(after) + `">`
	return bytes.Join([][]byte{before, []byte(charset + meta), after}, nil)
}

// policyOf returns the policy that lets a page use the files of the site, and its own script and style elements. Nothing can leave for another host.
//
// Workers start from blobs, because only those inherit a policy from a meta element. The service worker is the one that has an address.
func policyOf(page []byte) string {
	scripts, styles := "'self' 'wasm-unsafe-eval'", "'self'"
	for _, element := range inline.FindAllSubmatch(page, -1) {
		if element[1] != nil {
			scripts += hashSource(element[1])
		} else {
			styles += hashSource(element[2])
		}
	}
	return "default-src 'none'; script-src " + scripts + "; style-src " + styles +
		"; worker-src 'self' blob:; connect-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'"
}

func hashSource(text []byte) string {
	sum := sha256.Sum256(text)
	return " 'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
