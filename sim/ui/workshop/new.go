package workshop

import _ "embed"

// NewLesson is a small complete lesson for authors to begin with. Its comments explain each part.
//
//go:embed new-lesson.yaml
var NewLesson string
