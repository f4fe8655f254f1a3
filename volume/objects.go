package volume

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"statefulsim/volume/files"
)

// Errors of an object store, in the words of S3.
var (
	ErrNoKey  = errors.New("NoSuchKey: The specified key does not exist")
	ErrDenied = errors.New("AccessDenied: the credentials have expired, or lack a permission")
	ErrQuota  = errors.New("QuotaExceeded: the bucket is full")
)

// Object is a file in an object store. Its size can be larger than its content, which has only what is simulated.
type Object struct {
	Bucket, Key string
	Size        int64
	Written     time.Duration
}

// Objects is an object store: buckets of files below the root, outside all clusters. Any bucket that is named exists.
type Objects struct {
	root   files.Root
	known  map[[2]string]Object
	faults []StoreFault
}

// StoreFault is a fault of an object store.
type StoreFault struct {
	Name   string // ends it
	Is     string // StoreAway, StoreDenied, StoreFull or StoreSlow
	Bucket string // "" for all
	By     time.Duration
}

// The faults of an object store.
const (
	StoreAway   = "away"   // it answers no request
	StoreDenied = "denied" // it refuses every request, because the credentials have expired
	StoreFull   = "full"   // it takes no more files
	StoreSlow   = "slow"   // each request takes longer
)

// Spoil adds a fault, and Mend ends it.
func (o *Objects) Spoil(f StoreFault) { o.faults = append(o.faults, f) }

// Mend ends the faults of that name.
func (o *Objects) Mend(name string) {
	o.faults = slices.DeleteFunc(o.faults, func(f StoreFault) bool { return f.Name == name })
}

// Away reports whether the bucket answers no requests.
func (o *Objects) Away(bucket string) bool { return o.has(bucket, StoreAway) }

// Fault returns why the bucket refuses requests, or nil.
func (o *Objects) Fault(bucket string, write bool) error {
	switch {
	case o.has(bucket, StoreDenied):
		return ErrDenied
	case write && o.has(bucket, StoreFull):
		return ErrQuota
	}
	return nil
}

// Delay returns how much longer than usual a request to the bucket takes.
func (o *Objects) Delay(bucket string) (all time.Duration) {
	for _, f := range o.faults {
		if f.Is == StoreSlow && f.hits(bucket) {
			all += f.By
		}
	}
	return all
}

func (o *Objects) has(bucket, fault string) bool {
	return slices.ContainsFunc(o.faults, func(f StoreFault) bool { return f.Is == fault && f.hits(bucket) })
}

func (f *StoreFault) hits(bucket string) bool { return f.Bucket == "" || f.Bucket == bucket }

// Put writes a file, or replaces it.
func (o *Objects) Put(f Object, content []byte) error {
	path := o.path(f.Bucket, f.Key)
	err := o.root.MkdirAll(filepath.Dir(path), 0o755)
	if err == nil {
		err = o.root.WriteFile(path, content, 0o644)
	}
	if err != nil {
		return fmt.Errorf("object store: put %s/%s: %w", f.Bucket, f.Key, err)
	}
	o.known[[2]string{f.Bucket, f.Key}] = f
	return nil
}

// Get reads a file. The error is ErrNoKey if it does not exist.
func (o *Objects) Get(bucket, key string) (f Object, content []byte, err error) {
	f, there := o.known[[2]string{bucket, key}]
	if !there {
		return f, nil, ErrNoKey
	}
	if content, err = o.root.ReadFile(o.path(bucket, key)); err != nil {
		return f, nil, fmt.Errorf("object store: get %s/%s: %w", bucket, key, err)
	}
	return f, content, nil
}

// List returns the files of a bucket whose keys begin with a prefix, sorted by key.
func (o *Objects) List(bucket, prefix string) (found []Object) {
	for _, f := range o.known {
		if f.Bucket == bucket && strings.HasPrefix(f.Key, prefix) {
			found = append(found, f)
		}
	}
	slices.SortFunc(found, func(a, b Object) int { return strings.Compare(a.Key, b.Key) })
	return found
}

// Delete removes a file, if it exists.
func (o *Objects) Delete(bucket, key string) error {
	delete(o.known, [2]string{bucket, key})
	if err := o.root.RemoveAll(o.path(bucket, key)); err != nil {
		return fmt.Errorf("object store: delete %s/%s: %w", bucket, key, err)
	}
	return nil
}

func (o *Objects) path(bucket, key string) string { return within(within(objectsDir, bucket), key) }
