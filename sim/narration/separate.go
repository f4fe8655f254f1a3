package narration

import (
	"fmt"

	"statefulsim/controller/words"
)

// scaledApart reports whether a set of servers that do not replicate has grown from one pod to several.
func (t *teller) scaledApart(s *set, pods int) bool {
	return s.first == 1 && pods > 1 && t.runs(s.name).Kind == "single"
}

// separation words that scaling has turned one database into several. No request fails, so nothing else shows it.
func (t *teller) separation() fact {
	for _, s := range t.sets {
		if pods := len(s.ready) + len(s.away); s.wanted() && t.scaledApart(s, pods) {
			return fact{tone: Bad, harm: words.Count(pods, "separate database"),
				text: fmt.Sprintf("The %d pods of %s are separate databases that share no data", pods, s.name)}
		}
	}
	return fact{}
}
