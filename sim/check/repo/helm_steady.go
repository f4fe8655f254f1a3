package repo

import (
	"bytes"
	"encoding/base64"
	"strings"

	"statefulsim/controller/lazy"
)

// drawn stands for a random value. It is a valid name, and valid base64.
const drawn = "enp6enp6"

// word matches what is random as a whole: a PEM block, a bcrypt hash, a UUID, or a run of base64 characters. An escape
// such as \n is a word of its own, so that it stays intact.
var word = lazy.Regexp(`-----BEGIN [A-Z ]+-----[A-Za-z0-9+/=\s\\]*-----END [A-Z ]+-----|\$2a\$\d\d\$[./A-Za-z0-9]{53}|` +
	`[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|\\.|[A-Za-z0-9+/]+=*`)

// steady returns the first of two renderings, with a fixed word for each word that the second has nowhere. These are
// the random values that have no standIn. Positions are not compared, so what has only moved stays as it is.
func steady(first, second string) string {
	if first == second {
		return first
	}
	known, configs := map[string]bool{}, map[string][]string{}
	for _, other := range word.FindAllString(second, -1) {
		if start, text := encodedConfig(other); start != "" && !known[other] {
			configs[start] = append(configs[start], text)
		}
		known[other] = true
	}
	return word.ReplaceAllStringFunc(first, func(own string) string {
		if known[own] {
			return own
		}
		if start, text := encodedConfig(own); configs[start] != nil { // it keeps its other lines
			return base64.StdEncoding.EncodeToString([]byte(steady(text, strings.Join(configs[start], "\n"))))
		}
		if isNumber := strings.Trim(own, "0123456789") == ""; isNumber {
			return strings.Repeat("1", len(own))
		}
		return drawn
	})
}

// encodedConfig decodes what may be a config file in a Secret. Two renderings of one file have the same start.
func encodedConfig(encoded string) (start, text string) {
	const alike = 8
	data, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil || len(data) <= alike || bytes.HasPrefix(data, []byte("-----")) {
		return "", ""
	}
	return string(data[:alike]), string(data)
}
