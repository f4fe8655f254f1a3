package volume

import (
	"strconv"
	"strings"
	"time"
)

// Speed is what a disk can do, as the type of its StorageClass promises.
type Speed struct {
	Operations int64         // a second; each reads or writes up to Operation bytes
	Bytes      int64         // a second
	Latency    time.Duration // of each use, in addition to that of the usual disk

	// A disk with credits does Operations a second until they are used up, and then Earns a second. Operations that it earns and does not do
	// become credits. A disk without credits does Operations a second at all times.
	Credits, Earns int64

	Fetches int64 // bytes a second that arrive from the snapshot from which the disk was made
}

const (
	mega = 1_000_000
	mebi = 1 << 20
	gibi = 1 << 30

	// Operation is how many bytes one operation reads or writes at most: larger ones are split (AWS EBS user guide, I/O characteristics).
	Operation = 256 << 10
	// usualFetches is an assumption: clouds promise no rate for blocks that they fetch from a snapshot, unless it is paid for.
	usualFetches = 50 * mebi
)

// diskType is a type of disk that a cloud offers, as a class chooses it.
type diskType struct {
	driver, key, value string
	speed              func(p parameters, gib int64) Speed
}

// diskTypes are the known types. Their numbers are those of the clouds' documentation (sim explain disk-speed).
var diskTypes = []diskType{
	{"ebs.csi.aws.com", "type", "gp2", gp2},
	{"ebs.csi.aws.com", "type", "gp3", func(p parameters, gib int64) Speed {
		return Speed{Operations: p.iops(gib, 3000, 80_000), Bytes: p.number("throughput", 125, 125, 2000) * mebi, Latency: 500 * time.Microsecond}
	}},
	{"ebs.csi.aws.com", "type", "io1", func(p parameters, gib int64) Speed {
		return Speed{Operations: p.iops(gib, 100, 64_000), Bytes: 1000 * mebi, Latency: 500 * time.Microsecond}
	}},
	{"ebs.csi.aws.com", "type", "io2", func(p parameters, gib int64) Speed {
		return Speed{Operations: p.iops(gib, 100, 256_000), Bytes: 4000 * mebi}
	}},
	{"pd.csi.storage.gke.io", "type", "pd-balanced", func(_ parameters, gib int64) Speed {
		return Speed{Operations: min(3000+6*gib, 80_000), Bytes: min(140*mebi+gib*mebi*28/100, 1200*mebi)}
	}},
	{"pd.csi.storage.gke.io", "type", "pd-ssd", func(_ parameters, gib int64) Speed {
		return Speed{Operations: min(6000+30*gib, 100_000), Bytes: min(240*mebi+gib*mebi*48/100, 1200*mebi)}
	}},
	{"disk.csi.azure.com", "skuname", "premiumv2_lrs", func(p parameters, gib int64) Speed {
		most := max(3000, min(500*gib, 80_000))
		return Speed{Operations: p.number("diskiopsreadwrite", 3000, 3000, most), Bytes: p.number("diskmbpsreadwrite", 125, 125, 1200) * mega}
	}},
}

// gp2 earns 3 operations a second for each GiB, and begins with credits for half an hour at 3,000.
func gp2(_ parameters, gib int64) Speed {
	s := Speed{Operations: 3000, Credits: 5_400_000, Earns: min(max(3*gib, 100), 16_000), Bytes: 250 * mebi, Latency: 500 * time.Microsecond}
	if gib <= 170 {
		s.Bytes = 128 * mebi
	}
	if s.Earns >= s.Operations {
		s.Operations, s.Credits, s.Earns = s.Earns, 0, 0
	}
	return s
}

// SpeedOf returns the speed of a disk of this size whose class has these parameters, and whether its type is known. The driver "" offers the
// types of all others.
func SpeedOf(driver string, of map[string]string, size int64) (s Speed, known bool) {
	p := parameters{}
	for key, value := range of {
		p[strings.ToLower(key)] = strings.ToLower(value)
	}
	for _, t := range diskTypes {
		if p[t.key] == t.value && (driver == t.driver || driver == "") {
			s = t.speed(p, max((size+gibi-1)/gibi, 1))
			s.Fetches = p.number("volumeinitializationrate", usualFetches/mebi, 100, 300) * mebi
			return s, true
		}
	}
	return Speed{}, false
}

// parameters are those of a StorageClass, in lower case: drivers ignore the difference.
type parameters map[string]string

// number returns the value of a parameter between least and most, or the usual one if it is missing or not a number.
func (p parameters) number(key string, usual, least, most int64) int64 {
	n, err := strconv.ParseInt(p[key], 10, 64)
	if err != nil {
		return usual
	}
	return min(max(n, least), most)
}

// iops returns the operations a second that an EBS volume is bought with: iops, or iopsPerGB.
func (p parameters) iops(gib, least, most int64) int64 {
	perGiB := p.number("iopspergb", 0, 0, 500)
	return p.number("iops", min(max(perGiB*gib, least), most), least, most)
}
