//go:build !slim

package worker

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/check"
	"statefulsim/sim/view/reproduce"
)

// checkArgs say how far a check is.
type checkArgs struct {
	Order    checkOrder     `json:"order"`
	Answers  [][]taskAnswer `json:"answers"`  // by step: 0 is the card, and the checks of changed manifests follow
	Detailed bool           `json:"detailed"` // as with -v
	Stop     bool           `json:"stop"`     // the card is wanted although tasks are open
	Fix      bool           `json:"fix"`      // as with --fix
	Format   string         `json:"format"`   // for checkSave
}

// checkState is what is known of a check, and what is to be done next.
type checkState struct {
	Tasks []int       `json:"tasks"`
	Step  int         `json:"step"`  // to which the answers of the tasks belong
	Order *checkOrder `json:"order"` // for the tasks, if it is not that of the call
	Stage string      `json:"stage"`
	Done  int         `json:"done"`
	Known int         `json:"known"`

	Card    *check.Sheet  `json:"card"`
	Pending []string      `json:"pending"` // the drills that the card does not have yet
	Fix     *check.Sheet  `json:"fix"`
	Fixed   []droppedFile `json:"fixed"` // the files that the fix changes, as they then are

	Warnings  []string       `json:"warnings"`
	Sets      []check.Runner `json:"sets"`
	Processes []string       `json:"processes"` // that a set can run
	Command   string         `json:"command"`
}

// answersTo returns the answers of the first step, and those of the others.
func (a *checkArgs) answersTo() (card []taskAnswer, fix [][]taskAnswer) {
	if len(a.Answers) == 0 {
		return nil, nil
	}
	return a.Answers[0], a.Answers[1:]
}

// outcome returns the state of a check. The card is nil while it is still growing.
func (a *checkArgs) outcome() (*checkState, *check.Card, error) {
	answers, later := a.answersTo()
	q, err := inquiryAfter(a.Order, nil, answers)
	if err != nil {
		return nil, nil, err
	}
	state := q.state()
	if len(state.Tasks) > 0 && !a.Stop {
		growing, pending := q.work.SoFar()
		growing.Detailed = a.Detailed
		state.Card, state.Pending = growing.Sheet(), append(state.Pending, pending...)
		return state, nil, nil
	}
	card := q.work.Card()
	card.Detailed = a.Detailed
	state.Card = card.Sheet()
	if a.Fix && len(state.Tasks) == 0 {
		err = state.takeFix(q, card, later)
	}
	return state, card, err
}

func (q *inquiry) state() *checkState {
	state := &checkState{Pending: []string{}, Fixed: []droppedFile{}, Warnings: []string{}, Sets: append([]check.Runner{}, q.suite.Runners()...),
		Processes: lang.ProcessNames(), Command: reproduce.Quoted(q.order.command(q.request))}
	for _, warning := range q.suite.Warnings() {
		state.Warnings = append(state.Warnings, warning.String())
	}
	state.takeWork(q.work)
	return state
}

func (s *checkState) takeWork(work *check.Schedule) {
	s.Tasks, s.Stage = append([]int{}, work.Open()...), work.Stage()
	s.Done, s.Known = work.Progress()
}

// takeFix adds the fix to the state and the card, or else the tasks that the search waits for.
func (s *checkState) takeFix(q *inquiry, card *check.Card, answers [][]taskAnswer) error {
	fix, open, step, err := q.fix(card, answers)
	switch {
	case err != nil:
		return err
	case open != nil:
		s.takeWork(open.work)
		s.Step, s.Order = 1+step, &open.order
		return nil
	}
	card.Fix, s.Fix = fix, fix.Sheet()
	for _, f := range fix.Files {
		s.Fixed = append(s.Fixed, droppedFile{Name: f.Name, Data: f.After})
	}
	return nil
}

func checkStep(a checkArgs, _ func(any)) (*checkState, error) {
	state, _, err := a.outcome()
	return state, err
}

type checkTaskArgs struct {
	Order checkOrder `json:"order"`
	Task  int        `json:"task"`
}

func checkTask(a checkTaskArgs, _ func(any)) ([]check.Result, error) {
	q, err := inquiryOf(a.Order, anyInquiry)
	if err != nil {
		return nil, err
	}
	return q.suite.Try(context.Background(), a.Task)
}

// checkDocument is a card to download.
type checkDocument struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

func checkSave(a checkArgs, _ func(any)) (*checkDocument, error) {
	_, card, err := a.outcome()
	if err != nil {
		return nil, err
	}
	var text strings.Builder
	switch {
	case card == nil:
		return nil, errors.New("the card is not finished")
	case a.Format == "markdown":
		err = card.Markdown(&text)
		return &checkDocument{"card.md", text.String()}, err
	case a.Format == "json":
		err = card.JSON(&text)
		return &checkDocument{"card.json", text.String()}, err
	}
	return nil, fmt.Errorf("the format of a card is markdown or json, not %s", words.Quoted(a.Format))
}

type checkWatchArgs struct {
	Order  checkOrder `json:"order"`
	Drill  string     `json:"drill"`
	Target string     `json:"target"`
}

// watchedDrill is a run of a drill for the player.
type watchedDrill struct {
	Spec struct {
		Files map[string]string `json:"files"`
		Main  string            `json:"main"`
		Seed  string            `json:"seed"`
	} `json:"spec"`
	At int64 `json:"at"` // when the drill begins
}

func checkWatch(a checkWatchArgs, _ func(any)) (*watchedDrill, error) {
	q, err := inquiryOf(a.Order, anyInquiry)
	if err != nil {
		return nil, err
	}
	replay, err := q.suite.Replay(context.Background(), a.Drill, a.Target)
	if err != nil {
		return nil, err
	}
	w := &watchedDrill{At: replay.Begins.Microseconds()}
	w.Spec.Main, w.Spec.Seed = "check-"+a.Drill+".yaml", strconv.FormatUint(replay.Seed, 10)
	w.Spec.Files = map[string]string{w.Spec.Main: replay.Text}
	return w, nil
}
