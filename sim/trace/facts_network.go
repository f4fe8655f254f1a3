package trace

// The typed data of events about messages and requests.
type (
	// Message is a raft message. The event's name has both ends.
	Message struct {
		From, To string // pods; To is an address if no pod has it
		Term     uint64
		Granted  bool // it grants a vote
		Answer   bool // it answers a request of the same kind
	}
	// Request is an attempt of a client at an operation. The event's name has the operation.
	Request struct {
		Client    string
		Operation uint64 // the client's operations, counted from 1
		Err       error  // why it has failed; nil if it has not
	}
	// Ack is a request that succeeded.
	Ack struct {
		Request
		Key, Pod string
	}
)

func (a Ack) String() string { return a.Key + " by " + a.Pod }
