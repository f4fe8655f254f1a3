package site

import "statefulsim/scenarios/lang"

// indexPage is the data for the page that lists the lessons.
type indexPage struct {
	frame
	Chapters []chapter
}

type chapter struct {
	Title   lang.Text
	Lessons []*entry
}

// Minutes returns how long the lessons take together.
func (c *chapter) Minutes() (sum int) {
	for _, l := range c.Lessons {
		sum += l.Minutes()
	}
	return sum
}

func (s *Site) index(chapters []chapter) ([]byte, error) {
	p := &indexPage{Chapters: chapters}
	p.Heading = phrases["course"]
	return s.write("index", &p.frame, p)
}
