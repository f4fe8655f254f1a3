package script

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
	"statefulsim/volume"
	"statefulsim/volume/files"
)

// compressed is by how much compression makes a dump smaller. That depends on the data; this is an assumption.
const compressed = 4

// compactFormats are those in which pg_dump compresses unless it is told not to.
var compactFormats = []string{"custom", "directory"}

// room returns how many bytes the stream needs on a disk.
func (s stream) room() (bytes int64) {
	if files := packedFiles(s.data); files != nil {
		for _, content := range files {
			if closed(s.data) && !closed(content) {
				content = zipped(content)
			}
			bytes += stream{data: content}.room()
		}
		return max(bytes, int64(len(s.data)))
	}
	for _, d := range (stream{data: bare(s.data)}).dumps() {
		if closed(s.data) || slices.Contains(compactFormats, d.Format) {
			bytes += d.Bytes / compressed
		} else {
			bytes += d.Bytes
		}
	}
	return max(bytes, int64(len(s.data)))
}

// Weight returns how many bytes a file on this computer stands for.
func Weight(file string) int64 {
	data, err := files.ReadFile(file)
	if err != nil {
		return 0
	}
	return stream{data: data}.room()
}

// fitted returns the part of new content for which a disk has room, and volume.ErrFull if that is not all of it.
func fitted(on workload.Disk, content stream) (stream, error) {
	needs := content.room()
	if needs <= smallFile {
		return content, nil
	}
	room := on.Room()
	if needs <= room {
		return content, nil
	}
	return content.cut(float64(max(room, 0)) / float64(needs)), volume.ErrFull
}

// smallFile is the size up to which files are written without a look at the room on the disk.
const smallFile = 1 << 20

// largeFile is the size from which on the user is told of a file on the disk of a node.
const largeFile = 1 << 30

// fillsNode says, once for each script, that a large file lies on the disk of its node without any limit: how much is free there is not simulated.
func (p *Program) fillsNode(file string, content stream) {
	bytes, about := content.room(), strings.Join(p.env.Command, " ")+" on its node"
	if bytes < largeFile || !p.onNode(file) || p.env.Told == nil || p.env.Told[about] {
		return
	}
	p.env.Told[about] = true
	p.tell(trace.VerbDump, trace.ReasonAssumed, fmt.Sprintf("%.1f GiB to %s, on the disk of its node. How much is free there is not simulated: once it is nearly full, the kubelet evicts pods. "+
		"Write to a claim, or straight to the object store", float64(bytes)/(1<<30), file))
}

// onNode reports whether a file lies on the disk of the node, and no limit keeps it from growing: it is in the container itself, or in an emptyDir.
func (p *Program) onNode(file string) bool {
	pod := p.Self().Pod
	if spec := p.container(); spec == nil || !spec.Resources.Limits.StorageEphemeral().IsZero() {
		return false
	}
	mount := p.mountOf(p.absolute(file))
	return mount.Name == "" || slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		return v.Name == mount.Name && v.EmptyDir != nil && v.EmptyDir.Medium != corev1.StorageMediumMemory && v.EmptyDir.SizeLimit == nil
	})
}

// cut returns the first part of a stream, as a full disk leaves it.
func (s stream) cut(part float64) stream {
	var out []byte
	if plain := unzipped(s.data); isTar(plain) {
		out = plain[:int(float64(len(plain))*part)]
		if closed(s.data) {
			out = zipped(out)
			out = out[:len(out)-gzipEnd]
		}
		return stream{data: out, paced: s.paced}
	}
	for _, d := range (stream{data: bare(s.data)}).documents() {
		if d.Dump != nil {
			first := d.Dump.first(part)
			d.Dump = &first
		}
		out = append(out, d.encoded()...)
	}
	if closed(s.data) {
		out = zipped(out)
		out = out[:len(out)-gzipEnd] // whoever decompresses it notices that the end is missing
	}
	return stream{data: out, paced: s.paced}
}

// gzipEnd is the length of the checksum and the size at the end of a compressed file (RFC 1952, 2.2).
const gzipEnd = 8

// first returns what an interrupted copy contains: the tables that were read before.
func (d Dump) first(part float64) Dump {
	rows := map[string][]string{}
	keys := slices.Sorted(maps.Keys(d.Rows))
	for _, key := range keys[:int(math.Floor(float64(len(keys))*part))] {
		rows[key] = d.Rows[key]
	}
	d.Rows, d.Bytes, d.Complete = rows, int64(float64(d.Bytes)*part), false
	return d
}
