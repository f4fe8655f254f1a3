package velero

import (
	"encoding/json"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// archive is the content of a backup in the bucket, besides the files of volumes.
type archive struct {
	Items      []item
	Volumes    map[string]method // how each PersistentVolume was copied, by name; without an entry it was not
	Files      []files
	Operations []operation   // what was still going on when the archive was written
	Defined    kinds.Catalog `json:",omitempty"` // the custom kinds among the items
}

// item is an object in an archive.
type item struct {
	Kind, Namespace, Name string
	Object                json.RawMessage
}

// method is how the data of a volume was copied (internal/volume/volumes_information.go:BackupMethod).
type method string

// The methods.
const (
	bySnapshot method = "CSISnapshot"
	byFiles    method = "PodVolumeBackup"
)

// files is a copy of the files of a pod's volume.
type files struct {
	Pod    store.Key
	Volume string // its name in the pod
	Copy   string // the name in the bucket
}

// operation is something that continues after the archive was written: a snapshot that is not ready yet, or its upload.
type operation struct {
	Claim    store.Key
	Snapshot store.Key // its VolumeSnapshot
	Handle   string
	Upload   string // the name of its copy in the bucket, for a data mover
}

func (i *item) key() (key store.Key, known bool) {
	kind, known := kinds.Named(i.Kind)
	return store.Key{Kind: kind, Namespace: i.Namespace, Name: i.Name}, known
}

// add adds a copy of an object, or replaces the one with its name.
func (a *archive) add(obj store.Object) error {
	text, err := json.Marshal(obj)
	if err != nil {
		return fmt.Errorf("encode %s: %w", store.KeyOf(obj), err)
	}
	key := store.KeyOf(obj)
	a.Items = append(a.Items, item{key.Kind.FullName(), key.Namespace, key.Name, text})
	return nil
}

// object returns a new copy of an object in the archive.
func (a *archive) object(key store.Key) (store.Object, bool) {
	i := slices.IndexFunc(a.Items, func(i item) bool { is, known := i.key(); return known && is == key })
	if i < 0 {
		return nil, false
	}
	obj := key.Kind.New()
	if a.Defined.Has(key.Kind) {
		obj = &unstructured.Unstructured{}
	}
	return obj, json.Unmarshal(a.Items[i].Object, obj) == nil
}

// The names of the parts of a backup in its bucket (pkg/persistence/object_store_layout.go).
func folder(location *velerov1.BackupStorageLocation) string {
	if storage := location.Spec.ObjectStorage; storage != nil && storage.Prefix != "" {
		return storage.Prefix + "/"
	}
	return ""
}

func backupsIn(location *velerov1.BackupStorageLocation) string { return folder(location) + "backups/" }

func metadataName(location *velerov1.BackupStorageLocation, backup string) string {
	return backupsIn(location) + backup + "/velero-backup.json"
}

func contentName(location *velerov1.BackupStorageLocation, backup string) string {
	return backupsIn(location) + backup + "/" + backup + ".tar.gz"
}

// filesName returns the name of the copy of a volume. Kopia stores data that copies share only once; here each has its own.
func filesName(location *velerov1.BackupStorageLocation, namespace, backup, volume string) string {
	return folder(location) + "kopia/" + namespace + "/" + backup + "/" + volume
}

// bucket returns the bucket of a location. One that names none is never Available.
func (s *Server) bucket(location *velerov1.BackupStorageLocation) Bucket {
	if location.Spec.ObjectStorage == nil {
		return s.host.Bucket("")
	}
	return s.host.Bucket(location.Spec.ObjectStorage.Bucket)
}

// read reads the archive of a backup.
func read(bucket Bucket, location *velerov1.BackupStorageLocation, backup string) (*archive, error) {
	text, err := bucket.Get(contentName(location, backup))
	if err != nil {
		return nil, err
	}
	content := &archive{}
	return content, json.Unmarshal(text, content)
}

// write writes the archive of a backup, and its metadata.
func write(bucket Bucket, location *velerov1.BackupStorageLocation, backup *velerov1.Backup, content *archive) error {
	text, err := json.Marshal(content)
	if err == nil {
		err = bucket.Put(contentName(location, backup.Name), text)
	}
	if err != nil {
		return err
	}
	return writeMetadata(bucket, location, backup)
}

func writeMetadata(bucket Bucket, location *velerov1.BackupStorageLocation, backup *velerov1.Backup) error {
	text, err := json.Marshal(backup)
	if err != nil {
		return err
	}
	return bucket.Put(metadataName(location, backup.Name), text)
}
