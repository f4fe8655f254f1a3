package narration

import (
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why"
)

// tellOperators tells what operators do, what they refuse, and what they wait long for. A deed that repeats itself is told twice.
func (t *teller) tellOperators() {
	const longWait = time.Minute
	type subject struct{ set, text string }
	told := map[subject]int{}
	for i := range t.Rec.Events {
		e := &t.Rec.Events[i]
		if e.Kind != trace.KindOperator {
			continue
		}
		deed := subject{e.Name, e.Detail}
		told[deed]++
		switch {
		case e.Verb == trace.VerbAwait && t.waitsLong(e, longWait):
			t.say(e, Warn, "The operator ", e.Detail, concerning(e.Name))
		case e.Level != trace.Headline:
		case e.Reason == trace.TopicRecreate && told[deed] > 1:
			if told[deed] == 2 && trace.Has[trace.OldClaims](e) {
				t.say(e, Bad, "The operator deletes and creates ", ref(e.Name), " over and over, and does nothing else")
			}
		case trace.Has[trace.BackupStarted](e): // one is like the other, whatever its time
			t.say(e, Plain, "The operator ", amount(e.Detail), concerning(e.Name))
		case e.Verb == trace.VerbAct:
			t.say(e, Plain, "The operator ", e.Detail, concerning(e.Name))
		default:
			t.say(e, Warn, "The operator ", e.Detail, concerning(e.Name))
		}
	}
}

// waitsLong reports whether a wait lasts for some time: the run goes on, and the operator has no news sooner.
func (t *teller) waitsLong(wait *record.Event, long time.Duration) bool {
	for i := t.Rec.Place(wait.Seq) + 1; i < len(t.Rec.Events) && t.Rec.Events[i].At < wait.At+long; i++ {
		if e := &t.Rec.Events[i]; e.Kind == trace.KindOperator && e.Name == wait.Name && (e.Verb == trace.VerbAct || e.Reason == wait.Reason) {
			return false
		}
	}
	return wait.At+long <= t.Rec.Virtual
}

// recreates reports whether the operator of a set is between its deletion and its new creation after an event.
func (t *teller) recreates(e *record.Event, object *appsv1.StatefulSet) bool {
	if object == nil || !t.Rec.Scenario.Runs.Of(object).Operator.Exists() {
		return false
	}
	_, saved := after[*corev1.ConfigMap](t, e, trace.Name(object.Namespace, object.Name+lang.SavedSetSuffix))
	return saved
}

// owed says what an operator has left undone at the end.
func (t *teller) owed() fact {
	for _, s := range t.sets {
		if s.object == nil || !t.Rec.Scenario.Runs.Of(s.object).Operator.Exists() {
			continue
		}
		end := &t.Rec.Events[len(t.Rec.Events)-1]
		if t.recreates(end, s.object) {
			return fact{tone: Warn, text: "The operator has deleted the StatefulSet " + s.name + ", and has not created it again"}
		}
		if owed := why.OwedTo(story.ViewAfter(t.Rec, end), s.object); owed != nil {
			return fact{tone: Warn, text: "The operator has not changed " + s.name + " as requested: " + owed[0].State}
		}
	}
	return fact{}
}

// request words a change of the annotations by which people ask an operator for something, or returns "".
func request(name string, was, is *appsv1.StatefulSet) string {
	for _, key := range slices.Sorted(maps.Keys(is.Annotations)) {
		if value := is.Annotations[key]; value != was.Annotations[key] && asks(name, key, value) != "" {
			return asks(name, key, value)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(was.Annotations)) {
		if value := is.Annotations[key]; value != was.Annotations[key] && withdraws(name, key) != "" {
			return withdraws(name, key)
		}
	}
	return ""
}

func asks(set, key, value string) string {
	switch {
	case value == "false" || value == "":
	case key == lang.AskReplicas:
		return "asks the operator to scale " + set + " to " + value
	case key == lang.AskStorage:
		return "asks the operator for volumes of " + value
	case key == lang.AskPrimary:
		return "asks the operator to make " + value + " the primary"
	case key == lang.AskFenced && value == "*":
		return "fences all pods of " + set
	case key == lang.AskFenced:
		return "fences " + list(lang.FencedPods(map[string]string{key: value}))
	case key == lang.AskPaused && value == lang.PausedFailover:
		return "pauses the failover of " + set
	case key == lang.AskPaused:
		return "pauses the operator of " + set
	case key == lang.AskStopped:
		return "asks the operator to stop " + set
	case key == lang.AskSchedule:
		return "gives the operator the backup schedule " + words.Quoted(value)
	case key == lang.AskDelete:
		return "allows the deletion of " + set
	}
	return ""
}

func withdraws(set, key string) string {
	return map[string]string{
		lang.AskFenced: "lifts the fence", lang.AskPaused: "ends the pause of the operator", lang.AskStopped: "asks the operator to start " + set + " again",
		lang.AskReplicas: "withdraws the request to scale " + set, lang.AskStorage: "withdraws the request to resize the volumes",
	}[key]
}
