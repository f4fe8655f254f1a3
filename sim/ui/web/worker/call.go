package worker

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"runtime/debug"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/sim/engine"
	"statefulsim/sim/engine/defect"
)

// handler answers a call. It may call tell with anything that marshals to JSON, to report progress.
type handler func(args []byte, tell func(any)) (any, error)

// calls has all calls by name.
var calls = map[string]handler{
	"schema":   taking(schema),
	"version":  taking(version),
	"open":     taking(open),
	"run":      taking(run),
	"summary":  taking(summary),
	"actions":  taking(actions),
	"complete": taking(complete),
	"fork":     taking(forkAt),
	"compare":  taking(compare),
	"why":      taking(whyStuck),
	"cures":    taking(triedCures),
	"save":     taking(save),
	"share":    taking(share),
	"trace":    taking(wholeTrace),
	"report":   taking(wholeReport),

	"check":        taking(checkStep),
	"checkTask":    taking(checkTask),
	"checkSave":    taking(checkSave),
	"checkWatch":   taking(checkWatch),
	"checkDropped": taking(droppedScenario),
	"decode":       taking(decodedText),
	"copyDropped":  taking(droppedCluster),

	"attempt": taking(attempt),
	"solve":   taking(solve),
}

// mostArguments limits the size of a call's arguments, in bytes.
const mostArguments = 32 << 20

// Call answers a call of the page. progress may be nil. Only one call may be under way at a time.
func Call(name string, args []byte, progress func([]byte)) (answer []byte) {
	defer func() {
		if cause := recover(); cause != nil {
			answer = refuse(failure{What: fmt.Sprintf("sim has a bug: %v", cause), Bug: true, Details: string(debug.Stack())})
		}
	}()
	value, err := dispatch(name, args, func(news any) {
		if progress != nil {
			progress(marshalled(news))
		}
	})
	if err != nil {
		return refuse(failureOf(err))
	}
	return marshalled(map[string]any{"value": value})
}

func dispatch(name string, args []byte, tell func(any)) (any, error) {
	answer, known := calls[name]
	switch {
	case !known:
		return nil, fmt.Errorf("no call is named %s: %s", words.Quoted(name), words.DidYouMean(name, slices.Sorted(maps.Keys(calls))))
	case len(args) > mostArguments:
		return nil, fmt.Errorf("the files are too large for the browser, which takes %d MB in all; use the command line", mostArguments>>20)
	}
	return answer(args, tell)
}

// taking returns the handler that decodes the arguments for a function.
func taking[A, V any](answer func(args A, tell func(any)) (V, error)) handler {
	return func(text []byte, tell func(any)) (any, error) {
		var args A
		if len(bytes.TrimSpace(text)) > 0 {
			if err := json.Unmarshal(text, &args); err != nil {
				return nil, fmt.Errorf("the arguments of the call cannot be read: %w", err)
			}
		}
		return answer(args, tell)
	}
}

// failure is an error as the page gets it.
type failure struct {
	What     string    `json:"what"`
	Problems []problem `json:"problems"`
	Bug      bool      `json:"bug"`
	Details  string    `json:"details"`
}

func failureOf(err error) failure {
	var wrong mistakes
	switch bug := defect.In("", err); {
	case bug != nil:
		return failure{What: "sim has a bug", Bug: true, Details: bug.Error() + "\n" + bug.Stack}
	case errors.Is(err, engine.ErrAbandoned):
		return failure{What: "sim has a bug", Bug: true, Details: err.Error()}
	case (errors.As(err, &wrong) || errors.As(err, &wrong.Problems)) && len(wrong.Problems) > 0:
		return failure{What: wrong.Problems[0].What, Problems: wrong.folder.placed(wrong.Problems)}
	}
	return failure{What: err.Error()}
}

func refuse(f failure) []byte {
	f.Problems = append([]problem{}, f.Problems...)
	return marshalled(map[string]any{"error": f})
}

func marshalled(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // answers have only strings and finite numbers
	}
	return text
}
