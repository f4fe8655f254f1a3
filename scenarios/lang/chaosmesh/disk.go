package chaosmesh

import (
	"strings"

	"statefulsim/scenarios"
)

// The error numbers of Linux.
const (
	noSpace  = 28 // ENOSPC
	readOnly = 30 // EROFS
)

// writing lists the file system calls that change it. Source: IoMethod.
var writing = []string{"write", "create", "mkdir", "mknod", "symlink", "link", "rename", "unlink", "rmdir", "setattr"}

// growing lists the calls that need space.
var growing = []string{"write", "create", "mkdir", "mknod", "symlink"}

func (x *export) disk(p *placed, a scenarios.Disk) (all []experiment) {
	what := x.diskFault(p, a)
	if what == nil {
		return nil
	}
	for _, s := range x.pods(p, a.Target) {
		container := x.container(s, "")
		path := mountPath(s, container)
		if path == "" {
			x.gap(p, "the mount path of the volume of "+quotedTarget(a.Target)+" is unknown", "write an IOChaos with its volumePath")
			continue
		}
		spec := append(append(object{}, what...), s.fields()...)
		spec = append(spec, field{"volumePath", path}, field{"path", path + "/**/*"})
		all = append(all, experiment{kind: "IOChaos", spec: withContainer(spec, container)})
	}
	return all
}

// diskFault returns the action of an IOChaos. If there is no equivalent, it records a gap and returns nil.
func (x *export) diskFault(p *placed, a scenarios.Disk) object {
	switch a.Fault {
	case "full":
		return object{{"action", "fault"}, {"errno", noSpace}, {"methods", texts(growing...)}}
	case "readOnly":
		return object{{"action", "fault"}, {"errno", readOnly}, {"methods", texts(writing...)}}
	case "slow":
		return object{{"action", "latency"}, {"delay", length(a.By)}}
	case "corrupt":
		x.partly(p, "reads return corrupt data from the start until the end of the fault, but the data on the disk stays intact", "")
		mistake := object{{"filling", "random"}, {"maxOccurrences", 1}, {"maxLength", 10}}
		return object{{"action", "mistake"}, {"mistake", mistake}, {"methods", texts("read")}}
	case "lyingFsync":
		x.gap(p, "IOChaos can make an fsync fail or slow it down, but cannot report a false success", "cut the machine's power while it "+
			"uses a disk with a volatile cache")
	default:
		x.gap(p, "IOChaos cannot delete a volume", "delete it in the storage system while its pod runs")
	}
	return nil
}

// mountPath returns where a container mounts the volume of the first claim, or "" if that is unknown.
func mountPath(s selector, container string) string {
	if s.set == nil || len(s.set.Spec.VolumeClaimTemplates) == 0 {
		return ""
	}
	for _, c := range s.set.Spec.Template.Spec.Containers {
		for _, mount := range c.VolumeMounts {
			if c.Name == container && mount.Name == s.set.Spec.VolumeClaimTemplates[0].Name {
				return mount.MountPath
			}
		}
	}
	return ""
}

// dns returns experiments on the DNS answers that pods get. They need the DNS server of Chaos Mesh.
func (x *export) dns(p *placed, a scenarios.FailDNS) (experiments []experiment) {
	if star := strings.IndexByte(a.Names, '*'); star >= 0 && star < len(a.Names)-1 {
		x.gap(p, "a pattern of DNSChaos can have * only at the end, unlike "+a.Names, "use names with a common prefix")
		return nil
	}
	if a.Answer != "error" {
		x.partly(p, "DNSChaos can answer only with an error or a wrong address, not with "+a.Answer, "")
	}
	sources := all(x.namespaces(), nil)
	if a.From.Kind != "" {
		sources = x.pods(p, a.From)
	}
	for _, s := range sources {
		spec := append(object{{"action", "error"}}, s.fields()...)
		if a.Names != "*" {
			spec = append(spec, field{"patterns", texts(a.Names)})
		}
		experiments = append(experiments, experiment{kind: "DNSChaos", spec: spec})
	}
	return experiments
}
