package api

import (
	"sync"

	"statefulsim/controller/store"
)

// itemKey names one encoding of an object. Stored objects never change, so their address identifies their content.
type itemKey struct {
	obj            store.Object
	group, version string
	binary         bool
}

// itemCache remembers the encodings that were used recently. When the newer half is full, it replaces the older one.
type itemCache struct {
	sync.Mutex
	newer, older map[itemKey][]byte
	size         int // of the entries in newer
}

// itemCacheHalf is how many bytes each half of the cache holds. The cache also keeps the objects alive, which take about as much again.
const itemCacheHalf = 4 << 20

// emptyObject is about the size of an object without content, which a short encoding does not show.
const emptyObject = 1 << 10

var encodedItems itemCache

func (c *itemCache) get(key itemKey) ([]byte, bool) {
	c.Lock()
	defer c.Unlock()
	raw, known := c.newer[key]
	if !known {
		if raw, known = c.older[key]; known {
			c.add(key, raw)
		}
	}
	return raw, known
}

func (c *itemCache) put(key itemKey, raw []byte) {
	c.Lock()
	defer c.Unlock()
	c.add(key, raw)
}

func (c *itemCache) add(key itemKey, raw []byte) {
	if c.newer == nil || c.size+len(raw) > itemCacheHalf {
		c.newer, c.older, c.size = map[itemKey][]byte{}, c.newer, 0
	}
	c.newer[key] = raw
	c.size += len(raw) + emptyObject
}
