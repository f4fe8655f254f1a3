package capture

import (
	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
)

// copier copies what the allowlist has of an object. Scrub and Anonymize make all their objects with it, so a string
// reaches a snapshot only through change, and so does a key that the allowlist does not spell out.
type copier struct {
	change func(class, string) string

	before func(r *rule, original tree)            // may edit a mapping before it is copied; may be nil
	after  func(r *rule, kept tree, leftOut []any) // may edit its copy; may be nil

	leftOut []any // of the present object
}

func (c *copier) object(obj kinds.Object) kinds.Object {
	var original tree
	convert(obj, &original)
	c.leftOut = nil
	copied := kinds.Of(obj).New()
	convert(c.mapping(ruleOf(kinds.Of(obj)), original), copied)
	return copied
}

// plainText matches a boolean, a time, or numbers with the units of quantities and durations.
var plainText = lazy.Regexp(`^(|[Tt]rue|[Ff]alse|\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-][\d:]+)|` +
	`([+-]?\d+(\.\d+)?(e-?\d+|[KMGTPE]i|[numkMGTPE%h,]|[num]?s)?)+)$`)

// value returns nil for a value that does not have the form of its rule.
func (c *copier) value(r *rule, value any) any {
	switch v := value.(type) {
	case []any:
		kept := []any{}
		for _, item := range v {
			if item = c.value(r, item); item != nil {
				kept = append(kept, item)
			}
		}
		return kept
	case tree:
		if r.class == "" {
			return c.mapping(r, v)
		}
	case string:
		if r.class != "" && (r.class != asPlain || plainText.MatchString(v)) {
			return c.change(r.class, v)
		}
	default:
		if r.class != "" {
			return v
		}
	}
	return nil
}

func (c *copier) mapping(r *rule, original tree) tree {
	if c.before != nil {
		c.before(r, original)
	}
	kept, from := tree{}, len(c.leftOut)
	for _, key := range keys(original) {
		var value any
		field, keyClass := r.field(key)
		if field != nil {
			value = c.value(field, original[key])
		}
		switch {
		case value != nil && keyClass != "":
			kept[c.change(keyClass, key)] = value
		case value != nil:
			kept[key] = value
		case original[key] != nil:
			c.leftOut = append(c.leftOut, []any{original["name"], key, original[key]})
		}
	}
	if c.after != nil {
		c.after(r, kept, c.leftOut[from:])
	}
	return kept
}
