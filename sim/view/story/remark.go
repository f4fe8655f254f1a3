package story

import "strings"

// Remark is a note about a thing in a picture.
type Remark struct {
	Phrase string // it never varies, so that a view can translate it
	Names  string // what follows it; may be ""
}

func (r Remark) String() string { return r.Phrase + r.Names }

// Remarks are the notes about one thing.
type Remarks []Remark

// In returns the notes as a list, whose phrases and commas have gone through translate.
func (all Remarks) In(translate func(phrase string) string) string {
	texts := make([]string, len(all))
	for i, r := range all {
		texts[i] = translate(r.Phrase) + r.Names
	}
	return strings.Join(texts, translate(", "))
}

func (all Remarks) String() string { return all.In(func(phrase string) string { return phrase }) }

// Truth is what is true of a pod although the API server says otherwise. The zero value says that both agree.
type Truth struct {
	Is   string // "process dead"
	More string // "Kubernetes has not noticed"
}

// Remarks returns both phrases, or none.
func (t Truth) Remarks() Remarks {
	if t.Is == "" {
		return nil
	}
	return Remarks{{Phrase: t.Is}, {Phrase: t.More}}
}

func (t Truth) String() string { return t.Remarks().String() }
