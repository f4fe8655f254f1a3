package repo

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// schemaFile matches the schema of a chart or subchart. It is the only part of a complete chart that makes helm
// template load something else, and helm 3.14 has no flag against that.
var schemaFile = lazy.Regexp(`^(?:charts/[^/]+/)*values\.schema\.json$`)

// builtInDraft matches the values of $schema that helm's validators know without a download.
var builtInDraft = lazy.Regexp(`^https?://json-schema\.org/(?:draft-0[467]/|draft/2019-09/|draft/2020-12/)?schema#?$`)

// confineSchemas keeps only the schemas that are complete in themselves, and returns the names of the others. With
// download, a schema may also refer to the web, but not to the files of this machine.
func (f chartFiles) confineSchemas(download bool) (removed []string, err error) {
	for _, name := range slices.Sorted(maps.Keys(f)) {
		if !schemaFile.MatchString(name) || len(f[name]) == 0 {
			continue
		}
		var schema any
		decoder := json.NewDecoder(bytes.NewReader(source.ToUTF8(f[name])))
		decoder.UseNumber()
		if err := decoder.Decode(&schema); err != nil {
			return nil, fmt.Errorf("%s is not JSON: %w", name, err)
		}
		if download && staysOnWeb(schema, &url.URL{}) || makeSelfContained(schema) {
			f[name] = encodeJSON(schema) // helm reads what was examined, whatever escapes or duplicates the file had
		} else {
			delete(f, name)
			removed = append(removed, name)
		}
	}
	return removed, nil
}

// idKeywords set the address against which references are resolved. Draft 4 has no dollar sign.
var idKeywords = []string{"$id", "id"}

// isReference reports whether a keyword with a string may name a schema. JSON Schema reserves the dollar sign for its
// core keywords, so each of those counts unless it is known to load nothing.
func isReference(keyword, value string) bool {
	switch keyword {
	case "$id", "$comment", "$anchor", "$dynamicAnchor":
		return false
	case "$schema":
		return !builtInDraft.MatchString(value)
	}
	return strings.HasPrefix(keyword, "$")
}

// makeSelfContained removes the address of a schema, and reports whether all its references point into itself.
func makeSelfContained(schema any) bool {
	top, _ := schema.(tree)
	for _, keyword := range idKeywords {
		delete(top, keyword)
	}
	var refers, hasAddress bool
	var visit func(keyword string, value any)
	visit = func(keyword string, value any) {
		switch value := value.(type) {
		case tree:
			for keyword, inner := range value {
				visit(keyword, inner)
			}
		case []any:
			for _, item := range value {
				visit("", item)
			}
		case string:
			if reference := isReference(keyword, value); reference || slices.Contains(idKeywords, keyword) {
				refers = refers || reference
				hasAddress = hasAddress || !strings.HasPrefix(value, "#")
			}
		}
	}
	visit("", schema)
	return !refers || !hasAddress
}

// staysOnWeb reports whether each address in a schema is a fragment, or resolves to HTTP.
func staysOnWeb(schema any, base *url.URL) bool {
	fields, _ := schema.(tree)
	if own, err := base.Parse(cmp.Or(textOf(fields["$id"]), textOf(fields["id"]))); err == nil {
		base = own
	}
	for keyword, value := range fields {
		if text, is := value.(string); is && isReference(keyword, text) {
			to, err := base.Parse(text)
			onWeb := err == nil && (to.Scheme == "http" || to.Scheme == "https")
			if own := strings.HasPrefix(text, "#") && base.String() == ""; !own && !onWeb {
				return false
			}
		}
		if !staysOnWeb(value, base) {
			return false
		}
	}
	return !slices.ContainsFunc(listOf(schema), func(item any) bool { return !staysOnWeb(item, base) })
}
