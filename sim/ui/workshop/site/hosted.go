package site

// hosted is what a page loads when it is a part of the simulator's site.
type hosted struct {
	Style   string
	Scripts []string
}

// hostedTask is what the editor needs of a task.
type hostedTask struct {
	Lesson  string   `json:"lesson"`
	Starter string   `json:"starter"`
	Change  []string `json:"change"`
}

const sharedStyle = "course.css"

// hostedScripts has the parts that the script of a kind of page has in addition.
var hostedScripts = map[string][]string{"lesson": {"verdict.js", "solve.js"}}

func hostedOf(kind string) *hosted {
	if kind == "index" {
		return &hosted{sharedStyle, []string{"index.js"}}
	}
	return &hosted{sharedStyle, []string{"../simulator.js", "../editor.js", "lesson.js"}}
}

// Shared returns the files that the pages of a hosted site have in common.
func (s *Site) Shared() []Page {
	style, index := s.assets("index")
	_, lesson := s.assets("lesson")
	return []Page{{sharedStyle, []byte(style)}, {"index.js", []byte(index)}, {"lesson.js", []byte(lesson)}}
}
