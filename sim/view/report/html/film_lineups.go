package html

import (
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
	"statefulsim/sim/view/story/diagram"
)

// filmDiagrams is the data of the pictures in package diagram. Whatever repeats is an index into a list.
type filmDiagrams struct {
	Subjects []story.Subject      `json:"subjects"` // of this cluster
	Labels   map[string]lang.Text `json:"labels"`
	Words    []lang.Text          `json:"words"`
	Slots    []filmSlot           `json:"slots"`
	Lineups  []filmLineup         `json:"lineups"`
	Keys     []filmKey            `json:"keys"` // their rows are lineups
	Backups  *filmBackups         `json:"backups,omitempty"`

	of     *diagram.Diagrams
	places map[string]int // the index of each value in its list, by its JSON
}

// filmWords is an index into Words. 0 is no text.
type filmWords int

// filmLineup is a diagram.Lineup.
type filmLineup struct {
	Name      string                        `json:"name"`
	Slots     []int                         `json:"slots,omitempty"`
	Partition int32                         `json:"partition"`
	Line      int                           `json:"line"`
	Stops     []int                         `json:"stops"`
	Revisions []filmRevision                `json:"revisions,omitempty"`
	Tellings  map[story.Subject]filmTelling `json:"tellings"`
}

// filmTelling is what the picture of one subject says about a lineup.
type filmTelling struct {
	Heading filmWords `json:"heading"`
	Caption filmWords `json:"caption"`
	Next    string    `json:"next,omitempty"`
}

type filmRevision struct {
	Number int    `json:"number"`
	Letter string `json:"letter"`
	Text   string `json:"text"`
	Target bool   `json:"target,omitempty"`
}

// filmSlot is a diagram.Slot.
type filmSlot struct {
	Pod      string      `json:"pod,omitempty"` // as commands name it; "" if there is none
	State    story.State `json:"state,omitempty"`
	Status   filmWords   `json:"status"`
	Truth    string      `json:"truth,omitempty"`
	Note     filmWords   `json:"note,omitempty"`
	Arrow    int         `json:"arrow,omitempty"`
	Revision *int        `json:"revision,omitempty"` // its number
	Name     filmFact    `json:"name"`
	PVC      filmFact    `json:"pvc"`
	IP       filmFact    `json:"ip"`
	Node     filmFact    `json:"node"`
}

type filmFact struct {
	Value  string         `json:"value,omitempty"`
	Was    string         `json:"was,omitempty"`
	Change diagram.Change `json:"change,omitempty"`
}

func diagramsOf(s *story.Story) *filmDiagrams {
	return &filmDiagrams{
		Labels: diagram.Labels, Words: []lang.Text{nil},
		of: diagram.Of(s), Subjects: s.Subjects(), places: map[string]int{},
	}
}

// placeIn returns the index of a value in a list, and adds the value if it is new.
func placeIn[T any](list *[]T, places map[string]int, value T) int {
	text := string(marshalled(value))
	if _, known := places[text]; !known {
		places[text] = len(*list)
		*list = append(*list, value)
	}
	return places[text]
}

func (f *filmDiagrams) words(text lang.Text) filmWords {
	if text == nil {
		return 0
	}
	return filmWords(placeIn(&f.Words, f.places, text))
}

// addScene adds a key if the lineups have changed.
func (f *filmDiagrams) addScene(scene *story.Scene) {
	key := filmKey{At: scene.At.Microseconds(), Rows: []int{}}
	for _, l := range f.of.Lineups(scene, "") {
		key.Rows = append(key.Rows, placeIn(&f.Lineups, f.places, f.lineup(&l)))
	}
	if n := len(f.Keys); n == 0 || !slices.Equal(f.Keys[n-1].Rows, key.Rows) {
		f.Keys = append(f.Keys, key)
	}
}

func (f *filmDiagrams) lineup(l *diagram.Lineup) filmLineup {
	made := filmLineup{
		Name: words.Printable(l.FullName()), Partition: l.Partition, Line: l.Line(int(l.Partition)), Stops: l.Stops(),
		Tellings: map[story.Subject]filmTelling{},
	}
	for _, subject := range []story.Subject{story.Ordering, story.Update} {
		if !slices.Contains(f.Subjects, subject) {
			continue
		}
		telling := filmTelling{Heading: f.words(l.Heading(subject)), Caption: f.words(l.Caption(subject))}
		if next := l.Next(subject); next != nil {
			telling.Next = words.Printable(next.Pod)
		}
		made.Tellings[subject] = telling
	}
	for _, r := range l.Revisions {
		revision := filmRevision{r.Number, r.Letter(), words.Printable(l.Describe(r)), r.Target}
		made.Revisions = append(made.Revisions, revision)
	}
	for place := range l.Slots {
		made.Slots = append(made.Slots, placeIn(&f.Slots, f.places, f.slot(&l.Slots[place], l.Arrow(place))))
	}
	return made
}

func (f *filmDiagrams) slot(s *diagram.Slot, arrow int) filmSlot {
	fact := func(of diagram.Fact) filmFact {
		return filmFact{words.Printable(of.Value), words.Printable(of.Was), of.Change}
	}
	made := filmSlot{
		Status: f.words(s.Status()), Note: f.words(s.Note()), Arrow: arrow,
		Name: fact(s.Name), PVC: fact(s.PVC), IP: fact(s.IP), Node: fact(s.Node),
	}
	if s.Pod != nil {
		made.Pod = words.Printable(trace.Name(s.Pod.Namespace, s.Pod.Name))
		made.State, made.Truth = s.Pod.State, s.Pod.Truth.Is
	}
	if s.Revision != nil {
		made.Revision = &s.Revision.Number
	}
	return made
}
