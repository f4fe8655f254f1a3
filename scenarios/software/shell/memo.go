package shell

import "sync"

// memo remembers what scripts were read into. Hundreds of rules ask about each, and a script that is read up to a limit costs that each time.
type memo[T any] struct {
	mu    sync.Mutex
	known map[string]T
	bytes int
}

func (m *memo[T]) of(script string, read func(string) T) T {
	m.mu.Lock()
	defer m.mu.Unlock()
	found, is := m.known[script]
	if !is {
		if m.bytes += len(script) + Step; m.known == nil || m.bytes > 2*mostScript {
			m.known, m.bytes = map[string]T{}, len(script)
		}
		found = read(script)
		m.known[script] = found
	}
	return found
}
