package lang

import (
	"math"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// Memory is the working set of a process while it runs. It starts over with each restart. The zero value uses no memory.
type Memory struct {
	Start int64         // bytes at the start
	Grows int64         // how many bytes are added …
	Every time.Duration // … at this interval; not zero unless Grows is
	Most  int64         // the upper limit; 0: none
}

// maxMemory bounds the working set and the data of one process, so that sums over a node do not overflow.
const maxMemory = 1 << 50

// usualMemory has the defaults for a process whose memory grows.
var usualMemory = Memory{Every: time.Second}

// workingSetOptions are the keys of a working set that grows.
var workingSetOptions = []Option[Memory]{
	optional("start", "The memory that the process uses when it starts; none by default.", bytesOfMemory, func(m *Memory) *int64 { return &m.Start }),
	optional("grows", "How much is added at each interval.", bytesOfMemory, func(m *Memory) *int64 { return &m.Grows }),
	optional("every", "The interval; 1s by default.", positiveTime, func(m *Memory) *time.Duration { return &m.Every }),
	optional("most", "The upper limit; none by default.", bytesOfMemory, func(m *Memory) *int64 { return &m.Most }),
}

var workingSetForm = Form{"the memory of a process", entries(workingSetOptions), nil}

// memoryCure shows how the memory of a process is written.
const memoryCure = "write 300Mi, or {start: 200Mi, grows: 10Mi, every: 1s, most: 2Gi}"

// bytesOfMemory is an amount of memory, written as in Kubernetes.
var bytesOfMemory = value[int64]{aQuantity, readBytes, writtenBytes}

func readBytes(d *source.Decoder, n *source.Node) int64 {
	return readQuantity(d, n, "an amount of memory", "write it as in Kubernetes: 300Mi, 2Gi")
}

// bytesOfData is the size of what a volume holds, written as in Kubernetes.
var bytesOfData = value[int64]{aQuantity, func(d *source.Decoder, n *source.Node) int64 {
	return readQuantity(d, n, "an amount of data", "write it like the size of a volume: 500Mi, 20Gi")
}, writtenBytes}

// readQuantity reads a positive number of bytes. what and cure are for the message about any other value.
func readQuantity(d *source.Decoder, n *source.Node, what, cure string) int64 {
	before := len(d.Problems)
	q, err := resource.ParseQuantity(d.Text(n))
	if len(d.Problems) > before {
		return 1 // not a scalar
	}
	if err != nil || q.Sign() <= 0 || q.CmpInt64(maxMemory) > 0 {
		d.Wrong(n, words.Quoted(n.Text)+" is not "+what, cure)
		return 1
	}
	return q.Value()
}

func writtenBytes(bytes int64) string { return resource.NewQuantity(bytes, resource.BinarySI).String() }

// workingSet is a constant amount of memory, or a mapping that describes how it grows.
var workingSet = value[Memory]{either(aText, &JSONSchema{Type: "number"}, workingSetForm.schema()), readMemory, Memory.String}

func readMemory(d *source.Decoder, n *source.Node) Memory {
	if n.Kind != source.Mapping {
		return Memory{Start: readBytes(d, n)}
	}
	m := usualMemory
	if !d.Mapping(n, workingSetForm.What, workingSetForm.Names()...) || d.Required(n, workingSetForm.What, "grows", memoryCure) == nil {
		return Memory{}
	}
	ReadOptions(d, n, workingSetOptions, &m)
	if m.Most > 0 && m.Most < m.Start {
		d.Wrong(n.Get("most"), "most is below start", memoryCure)
	}
	return m
}

// String returns the working set as a scenario file writes it.
func (m Memory) String() string {
	if m.Grows == 0 {
		return writtenBytes(m.Start)
	}
	var p source.Pairs
	WriteOptions(&p, workingSetOptions, &m, &usualMemory)
	return p.String()
}

// At returns how many bytes a process of this age uses.
func (m Memory) At(age time.Duration) int64 {
	if m.Grows == 0 {
		return m.Start
	}
	most, times := m.most(), int64(age/m.Every)
	if times >= (most-m.Start)/m.Grows+1 {
		return most
	}
	return min(m.Start+times*m.Grows, most)
}

// Exceeds returns the age at which a process first uses more than the given bytes. over is false if it never does.
func (m Memory) Exceeds(bytes int64) (age time.Duration, over bool) {
	switch {
	case m.Start > bytes:
		return 0, true
	case m.Grows == 0 || m.most() <= bytes:
		return 0, false
	}
	times := (bytes-m.Start)/m.Grows + 1
	if times > math.MaxInt64/int64(m.Every) {
		return 0, false
	}
	return time.Duration(times) * m.Every, true
}

// most returns the upper limit.
func (m *Memory) most() int64 {
	if m.Most == 0 {
		return maxMemory
	}
	return m.Most
}

// Peak returns the most that a process ever uses. ends is false if it grows without limit.
func (m Memory) Peak() (bytes int64, ends bool) {
	if m.Grows == 0 {
		return m.Start, true
	}
	return m.Most, m.Most > 0
}
