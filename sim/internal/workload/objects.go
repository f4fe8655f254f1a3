package workload

import "statefulsim/volume"

// ObjectStore is the object store as one program or component sees it: S3, or something like it, outside all clusters. Its files outlive pods,
// volumes and clusters. Each call crosses the network, and takes as long as the transfer of the file's size. It calls done exactly once, with
// ErrTimeout if the store cannot be reached.
type ObjectStore interface {
	// Put writes a file, or replaces it. It sets the time.
	Put(f volume.Object, content []byte, done func(error))
	Get(bucket, key string, done func(f volume.Object, content []byte, err error))
	// List returns the files of a bucket whose keys begin with a prefix, sorted by key.
	List(bucket, prefix string, done func([]volume.Object, error))
	Delete(bucket, key string, done func(error))
}
