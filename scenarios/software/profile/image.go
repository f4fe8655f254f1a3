package profile

import (
	"bytes"
	"io/fs"
	"strings"
	"sync"

	"statefulsim/controller/imageref"
)

// ForImage returns the built-in profiles that may recognise an image by its name, and parses none. A run cannot afford to load them all.
func ForImage(image string) *Catalogue {
	some, name := &Catalogue{profiles: map[string]func() *Profile{}}, imageref.Parse(image).Name
	for _, id := range signed()[name] {
		some.profiles[id] = Builtin().profiles[id]
	}
	return some
}

// signed has the ids of the built-in profiles by each word in their key recognise.
var signed = sync.OnceValue(func() map[string][]string {
	ids := map[string][]string{}
	names, _ := fs.Glob(embedded, "profiles/*.yaml")
	for _, name := range names {
		text, _ := embedded.ReadFile(name)
		_, signs, _ := bytes.Cut(text, []byte("recognise:"))
		for line := range bytes.Lines(signs) {
			if line[0] != ' ' && line[0] != '\n' {
				break
			}
			for _, word := range strings.FieldsFunc(string(line), func(r rune) bool { return strings.ContainsRune(" ,[]/'\"\n", r) }) {
				ids[word] = append(ids[word], idOf(name))
			}
		}
	}
	return ids
})

// OfUpstream reports whether an image is one of Docker's official ones, or Elastic's own.
func OfUpstream(image string) bool {
	return matchesAny([]string{"library/*", "elasticsearch/elasticsearch"}, lastTwo(image))
}
