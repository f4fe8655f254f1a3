// Package velero is the server of Velero 1.18 with its node agents: it copies the objects of a cluster and the data of its volumes to a bucket,
// and restores them. It follows the rules of pkg/controller, pkg/backup and pkg/restore of github.com/vmware-tanzu/velero.
//
// PodVolumeBackups, DataUploads, their counterparts for restores, and DeleteBackupRequests are not objects here: the server does the work of
// their controllers itself.
package velero

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// Host is what the server uses besides the API server.
type Host interface {
	// Bucket returns the bucket of this name. Its methods fail if there is none, or if the object store does not answer.
	Bucket(name string) Bucket
	// Exec runs a command in a container. It returns how long that takes and with which error it ends; a command that never ends takes
	// Forever.
	Exec(pod *corev1.Pod, container string, command []string) (takes time.Duration, err error)
	// Script runs a command that copies a database, or restores a copy, in a container. The function that it returns reports whether the command
	// has ended, and with which error. It is nil for other commands.
	Script(pod *corev1.Pod, container string, command []string) (ended func() (bool, error))
	// Log adds a line to the log of a backup or restore.
	Log(about store.Object, line Line)
}

// Bucket is a bucket of an object store. It is outside of the cluster and survives it.
type Bucket interface {
	Put(name string, content []byte) error
	Get(name string) ([]byte, error)
	// List returns the names that begin with a prefix, sorted.
	List(prefix string) ([]string, error)
	// Delete removes all objects whose names begin with a prefix.
	Delete(prefix string) error

	// Save copies the files of a volume to the bucket, and Load writes such a copy to a volume. The first call begins, and
	// later calls report whether it has ended. A copy takes as long as its bytes need. When Load has ended, the init container Waiter of the pod
	// that mounts the claim finds the mark.
	Save(name string, from Source) (ended bool, err error)
	Load(name string, to Place, mark string) (ended bool, err error)
}

// Place is a volume whose files are copied: the disk of a claim, or a volume that lasts as long as its pod.
type Place struct {
	Claim  store.Key // empty for a volume of a pod
	Pod    store.Key
	Volume string
}

// Source is what Save copies.
type Source struct {
	Place
	Snapshot string // the handle of a snapshot of the claim; "": its live files, which may change while they are read
}

// Forever is how long a command takes that never ends.
const Forever = time.Duration(1<<63 - 1)

// Line is a line in a log.
type Line struct {
	Level   Level
	Text    string
	Without []store.Key // the claims whose data is not copied for this reason
	Fact
}

// Fact is what a line says, for those who explain a backup.
type Fact struct {
	Topic    Topic
	Pod      string    // of a hook
	Command  []string  // for HookRuns
	Driver   string    // for NoSnapshotClass
	Snapshot store.Key // for SnapshotGone
}

// Topic is what a line is about. It is 0 for most.
type Topic int

// The topics.
const (
	SnapshotsOff Topic = iota + 1 // by snapshotVolumes
	NotCSI
	NoSnapshotClass
	SnapshotGone
	PodNotRunning
	NoSuchVolume // an annotation names one that the pod lacks
	HookRuns
	HookFailed
	HookTimedOut
	BadHookTimeout
)

// Level is the importance of a line in a log.
type Level int

// The levels. A backup or a restore with errors is only PartiallyFailed; with warnings it is Completed.
const (
	Info Level = iota
	Warning
	Error
	Undecided // no line of Velero's own: what it does here depends on something that is not simulated
)

// Kinds lists the kinds that the server acts on.
var Kinds = []store.Kind{kinds.BackupStorageLocation, kinds.Schedule, kinds.Backup, kinds.Restore}

// Server is a process of the server. Its keys are the objects of Kinds. Each namespace with such objects is an installation of its own.
type Server struct {
	host     Host
	backups  map[store.Key]*backup
	restores map[store.Key]*restore
	began    time.Time // the first reconcile, from which periodic work is counted
}

// New returns a process that has just started.
func New(host Host) *Server {
	return &Server{host: host, backups: map[store.Key]*backup{}, restores: map[store.Key]*restore{}}
}

// Keys returns the changed object. When a backup or a restore changes its phase, the next in the queue may begin.
func (s *Server) Keys(change store.Change, cache *store.View) []store.Key {
	keys := []store.Key{change.Key()}
	switch obj := change.Object().(type) {
	case *velerov1.Backup:
		for other := range store.In[*velerov1.Backup](cache, obj.Namespace) {
			if other.Status.Phase == velerov1.BackupPhaseQueued && other.Name != obj.Name {
				keys = append(keys, store.KeyOf(other))
			}
		}
	case *velerov1.Restore:
		for other := range store.In[*velerov1.Restore](cache, obj.Namespace) {
			if isNewRestore(other) && other.Name != obj.Name {
				keys = append(keys, store.KeyOf(other))
			}
		}
	}
	return keys
}

// Reconcile does what is due for an object. It reads from the server and not from the cache, so that it sees its own writes.
func (s *Server) Reconcile(key store.Key, _ *store.View, api *store.Client) (again time.Duration, err error) {
	if s.began.IsZero() {
		s.began = api.Now
	}
	obj, ok := api.View().Object(key)
	if !ok {
		delete(s.backups, key)
		delete(s.restores, key)
		return 0, nil
	}
	switch obj := obj.(type) {
	case *velerov1.BackupStorageLocation:
		return s.checkLocation(obj, api)
	case *velerov1.Schedule:
		return s.schedule(obj, api)
	case *velerov1.Backup:
		return s.backUp(obj, api)
	case *velerov1.Restore:
		return s.restore(obj, api)
	}
	return 0, nil
}

// tick returns how long it takes until periodic work is done next, at the first time that is not before at.
func (s *Server) tick(now, at time.Time, period time.Duration) time.Duration {
	since := max(at.Sub(s.began), now.Sub(s.began)+1)
	return s.began.Add((since + period - 1) / period * period).Sub(now)
}
