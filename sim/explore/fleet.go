package explore

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
)

// Fleet runs tasks in worker processes, since a process can have only one run at a time. Each worker is a command that reads task numbers
// from its standard input, one per line, and answers each with one line of JSON.
type Fleet struct {
	Command func(context.Context) *exec.Cmd // starts a worker
	Workers int                             // at least 1
	First   []byte                          // what each worker gets on its standard input before the tasks

	// Lost returns the answer for a task whose worker ended before it answered. Another worker then replaces it. If Lost is nil, Run
	// returns a *WorkerEnded.
	Lost func(task uint64, err error) []byte
}

// Run passes every task to a free worker and calls done with each answer, in the order of arrival and never concurrently. It stops at the
// first error of done, of a task, of a worker that ended (see Lost), or of ctx.
func (f *Fleet) Run(ctx context.Context, tasks func(yield func(uint64) bool), done func(task uint64, answer []byte) error) error {
	return f.run(ctx, func(_ context.Context, give func(uint64) bool) { tasks(give) }, done)
}

// Rounds is like Run, for tasks that depend on the answers to others: next returns those of the next round when all answers of the last one have
// arrived, and none at the end. The workers stay, with what they know.
func (f *Fleet) Rounds(ctx context.Context, next func() []uint64, done func(task uint64, answer []byte) error) error {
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
	}, func(task uint64, answer []byte) error {
		err := done(task, answer)
		answered <- struct{}{}
		return err
	})
}

// run passes the tasks that feed gives to the workers. feed must end with its ctx, or when give returns false.
func (f *Fleet) run(ctx context.Context, feed func(ctx context.Context, give func(uint64) bool), done func(task uint64, answer []byte) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	queue := make(chan uint64)
	go func() {
		defer close(queue)
		feed(ctx, func(task uint64) bool {
			select {
			case queue <- task:
				return true
			case <-ctx.Done():
				return false
			}
		})
	}()
	var one sync.Mutex
	var all sync.WaitGroup
	for range f.Workers {
		all.Go(func() {
			err := f.work(ctx, queue, func(task uint64, answer []byte) error {
				one.Lock()
				defer one.Unlock()
				return done(task, answer)
			})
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

// work runs one worker until there are no more tasks. It replaces a worker that ends, unless two workers in a row ended without any answer,
// since then every worker would fail.
func (f *Fleet) work(ctx context.Context, queue <-chan uint64, done func(uint64, []byte) error) error {
	for barren := 0; ; {
		answered, err := f.employ(ctx, queue, done)
		var ended *WorkerEnded
		switch {
		case !errors.As(err, &ended) || ended.task == nil || f.Lost == nil || ctx.Err() != nil:
			return err
		case answered == 0:
			barren++
		default:
			barren = 0
		}
		if barren > 1 {
			return err
		}
		if err := done(*ended.task, f.Lost(*ended.task, ended)); err != nil {
			return err
		}
	}
}

// lostTask is the error of a conversation that has broken off.
type lostTask uint64

func (l lostTask) Error() string { return fmt.Sprintf("task %d has no answer", uint64(l)) }

// WorkerEnded is the error for a worker that ended before it answered, or that failed afterwards.
type WorkerEnded struct {
	State *os.ProcessState
	task  *uint64 // nil if it had none
}

func (w *WorkerEnded) Error() string { return "a worker process ended with " + w.State.String() }

// employ starts a worker and passes it tasks until there are no more, or until it ends. It returns the number of answers.
func (f *Fleet) employ(ctx context.Context, queue <-chan uint64, done func(uint64, []byte) error) (answered int, err error) {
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
	switch task, lost := err.(lostTask); {
	case lost:
		return answered, &WorkerEnded{worker.ProcessState, (*uint64)(&task)}
	case err == nil && failed != nil && ctx.Err() == nil:
		return answered, &WorkerEnded{State: worker.ProcessState}
	}
	return answered, err
}

func converse(in io.Writer, out *bufio.Reader, queue <-chan uint64, done func(uint64, []byte) error) (answered int, err error) {
	for task := range queue {
		if _, err := fmt.Fprintln(in, task); err != nil {
			return answered, lostTask(task)
		}
		answer, err := out.ReadBytes('\n')
		if err != nil {
			return answered, lostTask(task)
		}
		if err := refused(answer); err != nil {
			return answered, err
		}
		if err := done(task, answer); err != nil {
			return answered, err
		}
		answered++
	}
	return answered, nil
}

// Serve runs a worker: it answers each task until there are no more, one fails, or ctx is cancelled.
func Serve(ctx context.Context, in io.Reader, out io.Writer, task func(context.Context, uint64) (any, error)) error {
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
