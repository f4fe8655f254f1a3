package html

import (
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
	"statefulsim/sim/view/story/diagram"
)

// filmBackups is a diagram.Timeline.
type filmBackups struct {
	Length   micros            `json:"length"`
	Ticks    []filmTick        `json:"ticks"`
	Backups  []filmBackup      `json:"backups"`
	States   []filmBackupState `json:"states"`
	Restores []filmRestore     `json:"restores"`
}

type filmTick struct {
	At    micros `json:"at"`
	Label string `json:"label"`
}

type filmBackup struct {
	Title  string      `json:"title"`
	Phases []filmPhase `json:"phases"`
}

type filmPhase struct {
	At    micros              `json:"at"`
	State diagram.BackupState `json:"state"`
}

type filmBackupState struct {
	Name  diagram.BackupState `json:"name"`
	Sign  string              `json:"sign"`
	Title filmWords           `json:"title"`
}

// filmRestore is a diagram.Restore.
type filmRestore struct {
	At       micros    `json:"at"`
	From     int       `json:"from"` // the index of the backup, or -1
	Reaches  micros    `json:"reaches"`
	Headline filmWords `json:"headline"`
	Amount   string    `json:"amount"`
	Caption  filmWords `json:"caption"`
	Troubled bool      `json:"troubled,omitempty"`
}

// restoreSamples is how often a film counts the writes at risk, besides at each change and each moment.
const restoreSamples = 120

// addBackups adds the timeline. It is exact at the given instants.
func (f *filmDiagrams) addBackups(exactAt []time.Duration) {
	if !slices.Contains(f.Subjects, story.Backups) {
		return
	}
	t := f.of.Timeline()
	made := &filmBackups{Length: us(t.Length), Backups: []filmBackup{}}
	for _, at := range diagram.Ticks(t.Length, t.Length/6) {
		made.Ticks = append(made.Ticks, filmTick{us(at), diagram.TickLabel(at, t.Length)})
	}
	for _, state := range diagram.BackupStates {
		made.States = append(made.States, filmBackupState{state, state.Sign(), f.words(state.Title())})
	}
	for _, b := range t.Backups {
		backup := filmBackup{Title: words.Printable(b.Name) + ", " + t.Clock(b.Began())}
		for _, phase := range b.Phases {
			backup.Phases = append(backup.Phases, filmPhase{us(phase.From), phase.State})
		}
		made.Backups = append(made.Backups, backup)
	}
	samples := []time.Duration{t.Length}
	for i := range time.Duration(restoreSamples) {
		samples = append(samples, t.Length/restoreSamples*i)
	}
	for _, at := range inOrder(samples, t.Changes(), exactAt) {
		r := t.RestoreAt(at)
		headline, amount := t.Headline(r)
		made.Restores = append(made.Restores, filmRestore{
			At: us(at), From: slices.Index(t.Backups, r.From), Reaches: us(r.Reaches),
			Headline: f.words(headline), Amount: amount, Caption: f.words(t.Caption(r)), Troubled: len(r.Trouble) > 0,
		})
	}
	f.Backups = made
}

// withFailingBackups marks a database as degraded while it is up and its backups fail.
func (f *Film) withFailingBackups(periods []period) []period {
	if f.Diagrams == nil || f.Diagrams.Backups == nil {
		return periods
	}
	var failing []period
	backups, troubled := f.Diagrams.Backups, false
	for _, r := range backups.Restores {
		switch {
		case r.Troubled && !troubled:
			failing = append(failing, period{r.At, backups.Length, narration.Warn})
		case !r.Troubled && troubled:
			failing[len(failing)-1].Until = r.At
		}
		troubled = r.Troubled
	}
	// Later periods cover earlier ones, and an outage matters more.
	if outage := slices.IndexFunc(periods, func(p period) bool { return p.Tone == narration.Bad }); outage >= 0 {
		return slices.Insert(periods, outage, failing...)
	}
	return append(periods, failing...)
}
