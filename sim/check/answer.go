package check

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check/rules"
)

// AnswersFile is the file beside the manifests that keeps answers. Its name has no extension of a manifest, so that kubectl apply passes it over.
const AnswersFile = "statefulsim.answers"

// The questions that any set can have. The others are settings of its profile.
const (
	askRuns       = "runs"       // the process, as in Options.Runs
	askStartTime  = "startTime"  // from the start of the container until the server serves
	askLabelDelay = "labelDelay" // from a failover until the new primary has its label
	askHarmless   = "harmless"   // flags of the server that make no difference to any drill
	askUnread     = "unread"     // "harmless", if the settings that cannot be read are so too
	askStarts     = "starts"     // whether the server gets past the pitfalls that may stop it
	askJoined     = "joined"     // "true", if something outside the manifests makes the pods one cluster
	askDataDir    = "dataDir"
	askCopies     = "copies"
)

var ownQuestions = []string{askRuns, askStartTime, askLabelDelay, askHarmless, askUnread, askStarts, askJoined,
	askDataDir, askCopies}

// longestAnswer bounds the times that can be answered: a run has to wait for them, for each pod.
const longestAnswer = 30 * time.Minute

// parseAnswer reads [SET.]NAME=VALUE.
func parseAnswer(text string) (a rules.Answer, err error) {
	key, value, _ := strings.Cut(text, "=")
	key, a.Value = strings.TrimSpace(key), strings.Trim(strings.TrimSpace(value), `"'`)
	dot := strings.LastIndex(key, ".")
	if a.Set, a.Name = key[:max(dot, 0)], key[dot+1:]; a.Name == "" || a.Value == "" {
		return a, errors.New("write an answer as NAME=VALUE or SET.NAME=VALUE, as in copies=3")
	}
	return a, nil
}

// KeepAnswers adds those of an AnswersFile, which has one in each line. They count less than Answers, and may be about other manifests too.
func (o *Options) KeepAnswers(file string, data []byte) error {
	o.Kept = slices.Clip(o.Kept) // copies of the options share it
	for i, line := range strings.Split(string(source.ToUTF8(data)), "\n") {
		line, _, _ = strings.Cut(line, "#")
		if strings.TrimSpace(line) == "" {
			continue
		}
		a, err := parseAnswer(line)
		if err != nil {
			return fmt.Errorf("%s:%d: %w", file, i+1, err)
		}
		o.Kept = append(o.Kept, KeptAnswer{a, fmt.Sprintf("%s:%d", file, i+1)})
	}
	return nil
}

// KeptAnswer is an answer, and where it is written.
type KeptAnswer struct {
	rules.Answer
	Where string
}

// takeAnswers checks the answers about the sets, and makes them count.
func (b *baseScenario) takeAnswers(o Options) error {
	all := slices.Clone(o.Kept)
	var names []string
	for i := range b.Sets {
		names = append(names, b.Sets[i].Name)
	}
	for _, text := range o.Answers {
		a, err := parseAnswer(text)
		if err == nil && o.focus == nil && !o.Partial && !slices.ContainsFunc(b.Sets, func(s rules.Set) bool { return a.Addresses(&s) }) {
			err = fmt.Errorf("there is no StatefulSet %s: %s", words.Quoted(a.Set), words.DidYouMean(a.Set, names))
		}
		if err != nil {
			return fmt.Errorf("--answer %s: %w", text, err)
		}
		all = append(all, KeptAnswer{a, "--answer " + text})
	}
	for _, a := range all {
		b.Answers = append(b.Answers, a.Answer)
	}
	for i, a := range all {
		if err := b.asks(a.Answer, i < len(o.Kept) || o.focus != nil || o.Partial); err != nil {
			return fmt.Errorf("%s: %w", a.Where, err)
		}
	}
	for i := range b.Sets {
		s := &b.Sets[i]
		for _, name := range slices.Sorted(maps.Keys(b.Answered(s))) {
			annotated := !slices.ContainsFunc(b.Answers, func(a rules.Answer) bool { return a.Name == name })
			if known := b.askable(s); annotated && !slices.Contains(known, name) {
				b.warnings = append(b.warnings, scenarios.Problem{Pos: s.Manifest.At("metadata.annotations[" + rules.AnsweredBy + name + "]"),
					What: "the annotation " + rules.AnsweredBy + name + " is ignored: there is no question " + words.Quoted(name),
					Cure: words.DidYouMean(name, known)})
			}
			if err := b.understands(s, name); err != nil {
				return scenarios.Problems{{Pos: s.Manifest.Pos, What: fmt.Sprintf("the answer %s=%s about %s cannot be used", name, b.Answered(s)[name], s.Name), Cure: err.Error()}}
			}
		}
	}
	return nil
}

// askable returns the names of the questions that a set can have: ownQuestions, and then its settings.
func (b *baseScenario) askable(s *rules.Set) []string {
	if server := b.Server(s); server != nil {
		return slices.Concat(ownQuestions, slices.Sorted(maps.Keys(server.Profile.Settings)))
	}
	return ownQuestions
}

// asks finds an answer to a question that none of its sets can have. A shared one may be meant for other manifests.
func (b *baseScenario) asks(a rules.Answer, shared bool) error {
	known, addressed := slices.Clone(ownQuestions), false
	for i := range b.Sets {
		if s := &b.Sets[i]; a.Addresses(s) {
			known, addressed = append(known, b.askable(s)[len(ownQuestions):]...), true
		}
	}
	if slices.Contains(known, a.Name) || shared && (a.Set == "" || !addressed) {
		return nil
	}
	return fmt.Errorf("there is no question %s: %s", words.Quoted(a.Name), words.DidYouMean(a.Name, known))
}

// understands finds what is wrong with the value of an answer.
func (b *baseScenario) understands(s *rules.Set, name string) error {
	value := b.Answered(s)[name]
	switch server := b.Server(s); {
	case name == askStartTime || name == askLabelDelay:
		if d, err := time.ParseDuration(value); err != nil || d <= 0 || d > longestAnswer {
			return errors.New("give a time of up to 30m, such as 45s")
		}
	case name == askUnread && value != "harmless":
		return errors.New("the only answer is harmless: otherwise add the settings to the manifests")
	case name == askStarts && value != "true" && value != "false":
		return errors.New("give true or false")
	case name == askJoined && value != "true":
		return errors.New("the only answer is true: otherwise add the peers to the manifests")
	case name == askCopies:
		if n, err := strconv.Atoi(value); err != nil || n < 1 {
			return errors.New("give a number, such as 3")
		}
	case server != nil:
		return server.CheckAnswer(name)
	}
	return nil
}

// answeredTime is a time that the user has given for a set; 0 if they have not.
func (b *baseScenario) answeredTime(s *rules.Set, name string) time.Duration {
	d, _ := time.ParseDuration(b.Answered(s)[name])
	return d
}

// startTime is the longest that the user has given for one of the sets: a scenario has one for all its processes.
func (b *baseScenario) startTime() (longest time.Duration) {
	for i := range b.Sets {
		longest = max(longest, b.answeredTime(&b.Sets[i], askStartTime))
	}
	return longest
}

// withCopies gives a database in parts the copies that the user has answered, as far as it has pods for them.
func (b *baseScenario) withCopies(s *rules.Set, runs string) string {
	n, pods := 0, 0
	for _, part := range b.Ensemble(s) {
		answered, _ := strconv.Atoi(b.Answered(part)[askCopies])
		if n = max(n, answered); b.Duty(part).Holds {
			pods += part.Replicas
		}
	}
	if n == 0 || !rules.ProcessOf(runs).Is().Divides {
		return runs
	}
	return withOptions(runs, fmt.Sprintf("copies=%d", min(n, max(pods, 1))))
}
