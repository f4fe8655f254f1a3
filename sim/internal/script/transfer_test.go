package script

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/workload"
	"statefulsim/volume"
)

// objects is an object store that answers at once.
type objects map[string][]byte

func (o objects) Put(f volume.Object, content []byte, done func(error)) {
	o[f.Bucket+"/"+f.Key] = content
	done(nil)
}

func (o objects) Get(bucket, key string, done func(volume.Object, []byte, error)) {
	data, is := o[bucket+"/"+key]
	if !is {
		done(volume.Object{}, nil, errors.New("not found"))
		return
	}
	done(volume.Object{Bucket: bucket, Key: key}, data, nil)
}

func (o objects) List(bucket, prefix string, done func([]volume.Object, error)) {
	var found []volume.Object
	for _, name := range slices.Sorted(maps.Keys(o)) {
		if key, is := strings.CutPrefix(name, bucket+"/"); is && strings.HasPrefix(key, prefix) {
			found = append(found, volume.Object{Bucket: bucket, Key: key})
		}
	}
	done(found, nil)
}

func (o objects) Delete(bucket, key string, done func(error)) {
	delete(o, bucket+"/"+key)
	done(nil)
}

func (h *host) ObjectStore() workload.ObjectStore {
	if h.objects == nil {
		h.objects = objects{}
	}
	return h.objects
}

// Directories and the repositories of restic come back from the object store as they went there.
func TestDirectoriesInTheObjectStore(t *testing.T) {
	const made = "mkdir -p /d/e; echo a > /d/a; echo b > /d/e/b; "
	for text, want := range map[string]string{
		made + `aws s3 sync /d s3://x/y; aws s3 sync s3://x/y /n; cat /n/a /n/e/b > /out`:                                                 "a b",
		made + `aws s3 cp /d/. s3://x --recursive; aws s3 cp s3://x/ /n --recursive; cat /n/a /n/e/b > /out`:                              "a b",
		made + `aws s3 mv /d s3://x --recursive; ls /d/a || echo gone > /out`:                                                             "gone",
		made + `aws s3 cp /d s3://x || echo refused > /out`:                                                                               "refused",
		made + `aws s3 cp --sse --recursive /d s3://x/y; aws s3 cp --sse aws:kms s3://x/y/a /out`:                                         "a",
		made + `mc mirror /d minio/x/y; mc cp minio/x/y/a /out`:                                                                           "a",
		made + `restic -r s3:s3.amazonaws.com/x backup /d; restic -r s3:s3.amazonaws.com/x restore latest --target /n; cat /n/d/a > /out`: "a",
		made + `export RESTIC_REPOSITORY=/repo; cd /d; restic backup --tag t .; restic restore latest --target /n; cat /n/e/b > /out`:     "b",
		`echo s | restic -r b2:x:y backup --stdin --stdin-filename all.sql; restic -r b2:x:y dump latest all.sql > /out`:                  "s",
		`restic -r /repo dump latest all.sql || echo none > /out`:                                                                         "none",
	} {
		out, _ := ran(t, text)
		require.Equal(t, want, out, text)
	}
}
