package dumpfile

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
)

// The support bundles of Longhorn and Harvester have the string "null" in place of both null and the empty string
// (rancher/support-bundle-kit pkg/manager/collectors/common.go:toObjCommon).

const quotedNull = `"null"`

var (
	// No API server writes these times so, and nearly every pod of such a bundle has one.
	signOfQuotedNulls = lazy.Regexp(`"(creationTimestamp|lastProbeTime|lastTransitionTime|eventTime)":"null"`)
	quotedNullTime    = lazy.Regexp(`((?:Time|Timestamp|edAt)":)"null"`)
)

// restoreNulls undoes that replacement if the entries are from such a bundle. In any other dump "null" is a value.
func restoreNulls(entries []*entry) {
	isBundle := slices.ContainsFunc(entries, func(e *entry) bool {
		hasFreeKeys := !e.kind.Registered() && e.kind != event || e.kind == kinds.ConfigMap || e.kind == kinds.Secret
		return !hasFreeKeys && strings.Contains(e.json, quotedNull) && signOfQuotedNulls.MatchString(e.json)
	})
	for _, e := range entries {
		if isBundle && strings.Contains(e.json, quotedNull) {
			e.json = withNulls(e.kind, e.json)
		}
	}
}

// withNulls takes "null" for the empty string wherever the type allows one. The difference matters: an empty
// storageClassName means no class, and none means the default class.
func withNulls(kind kinds.Kind, object string) string {
	object = strings.ReplaceAll(quotedNullTime.ReplaceAllString(object, "${1}null"), quotedNull, `""`)
	for {
		wrong, is := errors.AsType[*json.UnmarshalTypeError](json.Unmarshal([]byte(object), kind.New()))
		if !is {
			return object
		}
		key := `"` + wrong.Field[strings.LastIndexByte(wrong.Field, '.')+1:] + `":`
		if !strings.Contains(object, key+`""`) {
			return object // it has another mistake, which decode reports
		}
		object = strings.ReplaceAll(object, key+`""`, key+"null")
	}
}
