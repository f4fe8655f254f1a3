package fleet

import (
	"context"
	"encoding/json"
	"iter"
)

// Numbers yields the tasks from 0 to count-1.
func Numbers(count int) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for task := range uint64(count) {
			if !yield(task) {
				return
			}
		}
	}
}

// Task does the task with a number in a worker. Its answer travels as JSON.
type Task func(ctx context.Context, number uint64) (any, error)

// Indexed returns the Task for a function that takes an index.
func Indexed[T any](do func(context.Context, int) (T, error)) Task {
	return func(ctx context.Context, number uint64) (any, error) { return do(ctx, int(number)) }
}

// Decoded returns a function for Run and Rounds that decodes each answer before it calls take.
func Decoded[T any](take func(task uint64, answer T) error) func(uint64, []byte) error {
	return func(task uint64, data []byte) error {
		var answer T
		if err := json.Unmarshal(data, &answer); err != nil {
			return err
		}
		return take(task, answer)
	}
}

// Collect runs tasks, and returns their answers in the order of arrival. With an error it returns those that have
// arrived. progress is told how many there are.
func Collect[T any](ctx context.Context, f Fleet, tasks iter.Seq[uint64], progress func(done int)) ([]T, error) {
	var answers []T
	err := f.Run(ctx, tasks, Decoded(func(_ uint64, answer T) error {
		answers = append(answers, answer)
		progress(len(answers))
		return nil
	}))
	return answers, err
}
