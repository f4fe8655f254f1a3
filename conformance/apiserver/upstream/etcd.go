package upstream

import (
	"context"
	"slices"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/etcd/client/v3/kubernetes"
)

// etcd stands in for the five calls that the API server's storage makes. It has no past: every earlier revision is compacted.
// It serves one request at a time.
type etcd struct {
	revision int64
	keys     map[string]*mvccpb.KeyValue
	written  map[string]bool // the keys that requests have changed since the last Load
}

// has returns etcd's error for a revision that it cannot read. 0 is the latest.
func (e *etcd) has(revision int64) error {
	switch {
	case revision > e.revision:
		return rpctypes.ErrFutureRev
	case revision > 0 && revision < e.revision:
		return rpctypes.ErrCompacted
	}
	return nil
}

func (e *etcd) Get(_ context.Context, key string, opts kubernetes.GetOptions) (kubernetes.GetResponse, error) {
	return kubernetes.GetResponse{KV: e.keys[key], Revision: e.revision}, e.has(opts.Revision)
}

func (e *etcd) List(_ context.Context, prefix string, opts kubernetes.ListOptions) (kubernetes.ListResponse, error) {
	var found []*mvccpb.KeyValue
	for key, kv := range e.keys {
		if strings.HasPrefix(key, prefix) && key >= opts.Continue {
			found = append(found, kv)
		}
	}
	slices.SortFunc(found, func(a, b *mvccpb.KeyValue) int { return slices.Compare(a.Key, b.Key) })
	count := int64(len(found))
	if opts.Limit > 0 {
		found = found[:min(count, opts.Limit)]
	}
	return kubernetes.ListResponse{Kvs: found, Count: count, Revision: e.revision}, e.has(opts.Revision)
}

func (e *etcd) Count(ctx context.Context, prefix string, _ kubernetes.CountOptions) (int64, error) {
	list, err := e.List(ctx, prefix, kubernetes.ListOptions{})
	return list.Count, err
}

func (e *etcd) OptimisticPut(_ context.Context, key string, value []byte, expected int64, _ kubernetes.PutOptions) (kubernetes.PutResponse, error) {
	if !e.claim(key, expected) {
		return kubernetes.PutResponse{KV: e.keys[key], Revision: e.revision}, nil
	}
	e.put(key, value, e.revision)
	return kubernetes.PutResponse{Succeeded: true, Revision: e.revision}, nil
}

func (e *etcd) OptimisticDelete(_ context.Context, key string, expected int64, _ kubernetes.DeleteOptions) (kubernetes.DeleteResponse, error) {
	if !e.claim(key, expected) {
		return kubernetes.DeleteResponse{KV: e.keys[key], Revision: e.revision}, nil
	}
	delete(e.keys, key)
	return kubernetes.DeleteResponse{Succeeded: true, Revision: e.revision}, nil
}

// claim begins a new revision if the key last changed at the expected one, which is 0 for a key that does not exist.
func (e *etcd) claim(key string, expected int64) bool {
	if e.keys[key].GetModRevision() != expected {
		return false
	}
	e.revision++
	e.written[key] = true
	return true
}

func (e *etcd) put(key string, value []byte, revision int64) {
	e.keys[key] = &mvccpb.KeyValue{Key: []byte(key), Value: value, ModRevision: revision}
}
