// Package fleet spreads numbered tasks over worker processes, and collects their answers.
package fleet

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"sync"

	"statefulsim/sim/engine/defect"
)

// Fleet runs tasks in worker processes, since a process can have only one run at a time. Each worker is a command that reads task numbers
// from its standard input, one per line, and answers each with one line of JSON.
type Fleet struct {
	Command func(context.Context) *exec.Cmd // starts a worker
	Workers int                             // at least 1
	First   []byte                          // what each worker gets on its standard input before the tasks

	// Failed is called in place of done for a task without an answer, with the task's error or a *WorkerEnded. If it
	// returns nil, a new worker goes on with the other tasks. Without it, Run returns the first such error.
	Failed func(task uint64, err error) error

	// Persistent replaces workers however often they fail. It is for a limited number of tasks, each of which is reported.
	Persistent bool
}

// AtMost returns the fleet with no more workers than there are tasks.
func (f Fleet) AtMost(tasks int) Fleet {
	f.Workers = max(min(f.Workers, tasks), 1)
	return f
}

// Handing returns a fleet whose workers also get this before their tasks.
func (f Fleet) Handing(data []byte) Fleet {
	f.First = slices.Concat(f.First, data)
	return f
}

// Run passes every task to a free worker and calls done with each answer, in the order of arrival and never concurrently. It stops at the
// first error of done, of a task, of a worker that ended (see Failed), or of ctx.
func (f Fleet) Run(ctx context.Context, tasks func(yield func(uint64) bool), done func(task uint64, answer []byte) error) error {
	return f.run(ctx, func(_ context.Context, give func(uint64) bool) { tasks(give) }, done, func() {})
}

// Rounds is like Run, for tasks that depend on the answers to others: next returns those of the next round when all answers of the last one have
// arrived, and none at the end. The workers stay, with what they know.
func (f Fleet) Rounds(ctx context.Context, next func() []uint64, done func(task uint64, answer []byte) error) error {
	var answered chan struct{}
	return f.run(ctx, func(ctx context.Context, give func(uint64) bool) {
		for round := next(); len(round) > 0; round = next() {
			answered = make(chan struct{}, len(round))
			for _, task := range round {
				if !give(task) {
					return
				}
			}
			for range round {
				select {
				case <-answered:
				case <-ctx.Done():
					return
				}
			}
		}
	}, done, func() { answered <- struct{}{} })
}

// run passes the tasks that feed gives to the workers. feed must end with its ctx, or when give returns false.
// settled is called after done or Failed has taken a task. A panic in any of these is returned as an error.
func (f Fleet) run(ctx context.Context, feed func(ctx context.Context, give func(uint64) bool),
	done func(task uint64, answer []byte) error, settled func()) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	queue := make(chan uint64)
	go func() {
		defer close(queue)
		give := func(task uint64) bool {
			select {
			case queue <- task:
				return true
			case <-ctx.Done():
				return false
			}
		}
		if err := defect.Try(func() { feed(ctx, give) }); err != nil {
			cancel(err)
		}
	}()
	var one sync.Mutex
	settle := func(take func() error) (err error) {
		one.Lock()
		defer one.Unlock()
		if panicked := defect.Try(func() { err = take() }); panicked != nil {
			return panicked
		}
		if err == nil {
			settled()
		}
		return err
	}
	var all sync.WaitGroup
	for range f.Workers {
		all.Go(func() {
			err := f.work(ctx, queue,
				func(task uint64, answer []byte) error { return settle(func() error { return done(task, answer) }) },
				func(task uint64, err error) error { return settle(func() error { return f.Failed(task, err) }) })
			if err != nil {
				cancel(err)
			}
		})
	}
	all.Wait()
	err := context.Cause(ctx)
	cancel(nil)
	for range queue { // until feed has ended
	}
	return err
}

// work runs one worker until there are no more tasks, and replaces it when a task fails. Unless the fleet is persistent,
// it gives up when two workers in a row had no answer, since then every worker would fail.
func (f Fleet) work(ctx context.Context, queue <-chan uint64, done func(uint64, []byte) error,
	failed func(uint64, error) error) error {
	for barren := 0; ; {
		answered, err := f.employ(ctx, queue, done)
		open, is := err.(*unanswered)
		if !is {
			return err
		}
		if barren++; answered > 0 {
			barren = 0
		}
		if hopeless := barren > 1 && !f.Persistent; hopeless || f.Failed == nil || ctx.Err() != nil {
			return open.cause
		}
		if err := failed(open.task, open.cause); err != nil {
			return err
		}
	}
}

// unanswered is the error of a conversation that has broken off.
type unanswered struct {
	task  uint64
	cause error // nil if the worker said nothing
}

func (u *unanswered) Error() string { return fmt.Sprintf("task %d has no answer", u.task) }

// employ starts a worker and passes it tasks until there are no more, or until it ends. It returns the number of answers.
func (f Fleet) employ(ctx context.Context, queue <-chan uint64, done func(uint64, []byte) error) (answered int, err error) {
	worker := f.Command(ctx)
	in, err := worker.StdinPipe()
	if err != nil {
		return 0, err
	}
	out, err := worker.StdoutPipe()
	if err != nil {
		return 0, err
	}
	if err := worker.Start(); err != nil {
		return 0, fmt.Errorf("start a worker: %w", err)
	}
	_, _ = in.Write(f.First) // if the worker has ended, its first task shows that
	answered, err = converse(in, bufio.NewReader(out), queue, done)
	in.Close()
	failed := worker.Wait()
	switch open, is := err.(*unanswered); {
	case is && open.cause == nil:
		open.cause = &WorkerEnded{State: worker.ProcessState}
	case err == nil && failed != nil && ctx.Err() == nil && !f.Persistent: // no answer is missing
		return answered, &WorkerEnded{State: worker.ProcessState}
	}
	return answered, err
}

func converse(in io.Writer, out *bufio.Reader, queue <-chan uint64, done func(uint64, []byte) error) (answered int, err error) {
	for task := range queue {
		if _, err := fmt.Fprintln(in, task); err != nil {
			return answered, &unanswered{task: task}
		}
		answer, err := out.ReadBytes('\n')
		if err != nil {
			return answered, &unanswered{task: task}
		}
		if err := refused(answer); err != nil {
			return answered, &unanswered{task, err}
		}
		if err := done(task, answer); err != nil {
			return answered, err
		}
		answered++
	}
	return answered, nil
}

// Serve runs a worker: it answers each task until there are no more, one fails, or ctx is cancelled.
func Serve(ctx context.Context, in io.Reader, out io.Writer, task Task) error {
	encoder := json.NewEncoder(out)
	for {
		var number uint64
		if _, err := fmt.Fscan(in, &number); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		answer, err := task(ctx, number)
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil:
			return encoder.Encode(refusalOf(err))
		}
		if err := encoder.Encode(answer); err != nil {
			return err
		}
	}
}
