package capture

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"net/netip"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/robfig/cron/v3"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/imageref"
	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/source"
)

// Anonymize returns a scrubbed cluster with other names and IP addresses, and the replacement of each word and address.
//
// It replaces words rather than whole names, since names are made of each other: data-orders-0 is the claim data of a pod of the set orders. A word
// becomes its first letter and a number, so that names stay in their order, which decides ties.
func Anonymize(d *lang.Dump) (*lang.Dump, map[string]string) {
	a := &anonymizer{kept: map[string]bool{}, names: map[string]string{}, seen: map[string]class{}, filter: newFilter(&lang.Dump{})}
	a.keep(meaningful)
	objects, addresses := withOtherAddresses(d.Objects)
	for _, address := range addresses {
		a.keep(address)
	}
	a.dump(d, objects)
	a.choose()
	hidden := a.dump(d, objects)
	renameAttachments(hidden)
	maps.Copy(a.names, addresses)
	return hidden, a.names
}

// dump builds a new Dump field by field, so that a field that is not named here cannot give a name away.
func (a *anonymizer) dump(d *lang.Dump, objects []kinds.Object) *lang.Dump {
	hidden := &lang.Dump{Name: "cluster", Taken: d.Taken, Version: minorVersion.FindString(d.Version), Unreadable: d.Unreadable}
	for range d.Skipped {
		hidden.Skipped = append(hidden.Skipped, source.Problem{What: "an object or a file that cannot be read"})
	}
	for _, g := range d.Gaps {
		if !g.Kind.Registered() {
			g.Kind = kinds.InGroup(a.constant(g.Kind.GroupVersion().Group), a.constant(g.Kind.String()))
		}
		hidden.Gaps = append(hidden.Gaps, lang.Gap{Kind: g.Kind, Refused: g.Refused, Failed: g.Failed})
	}
	c := copier{change: a.change}
	for _, obj := range objects {
		hidden.Objects = append(hidden.Objects, c.object(obj))
	}
	return hidden
}

var minorVersion = lazy.Regexp(`^1\.\d+$`)

// anonymizer goes through the objects twice: it collects their words, and then replaces them.
type anonymizer struct {
	kept   map[string]bool
	names  map[string]string
	seen   map[string]class // whole names and keys, which messages may repeat
	chosen bool
	filter *filter // knows no names
}

// meaningful has the words of names and labels to which Kubernetes, clouds, operators or sim give a meaning.
const meaningful = `default kube system public node nodes lease root crt kubernetes k8s dns svc cluster local critical
	scheduler controller manager apiserver control plane master worker revision hash pod template generation job name uid app role instance
	component primary replica replicas leader standby slave active follower secondary writer reader spilo application postgres true false linux windows amd64 arm64 spot SPOT ON DEMAND
	demand preemptible capacity autoscaler karpenter status endpointslice endpointslicemirroring slice endpoint http https tcp grpc metrics
	csi Secret ConfigMap container metadata foregroundDeletion orphan external attacher
	ext3 ext4 xfs btrfs nfs provisioner var lib run secrets serviceaccount etc tmp dev bin usr opt termination log namespace instanceRole
	kafka zookeeper sentinel moco pxc server
	ToBeDeletedByClusterAutoscaler DeletionCandidateOfClusterAutoscaler CriticalAddonsOnly agentpool SIM LEFT OUT sim left out`

var (
	uuid   = lazy.Regexp(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
	word   = lazy.Regexp(uuid.String() + `|[\pL\pN]+`)
	quoted = lazy.Regexp(`"[^"]*"|\{[^}]*\}|\[[^\]]*\]|(container|pod)=\S+|(Secret|ConfigMap) \S+/\S+`)
	// wellKnown matches the key of a label or the name of a driver that a project or a cloud defines, and not the owner of the cluster.
	wellKnown = lazy.Regexp(`^([a-z0-9.-]+\.)?(kubernetes\.io|k8s\.io|karpenter\.sh|k8s\.aws|aws\.com|eks\.amazonaws\.com|eksctl\.io|gke\.io|google\.com|` +
		`azure\.com|openstack\.org|cnpg\.io|strimzi\.io|helm\.sh|istio\.io|linkerd\.io|rancher\.io|openebs\.io|longhorn\.io|microk8s\.io|nvidia\.com|` +
		`cybozu\.com|elastic\.co|statefulsim)(/|$)`)
	ownKey = lazy.Regexp(`^(node-role|node-restriction)\.kubernetes\.io/`) // the owner chooses what follows
)

// rename replaces the words of a text.
func (a *anonymizer) rename(text string) string {
	return word.ReplaceAllStringFunc(text, func(w string) string {
		if len(w) < 3 || a.kept[w] || isHarmlessNumber(w) || redact.StandIn.FindString(w) == w {
			return w
		}
		if !a.chosen {
			a.names[w] = w
		}
		return a.names[w]
	})
}

// keep lets the words of a text stay everywhere.
func (a *anonymizer) keep(text string) string {
	for _, w := range word.FindAllString(text, -1) {
		a.kept[w] = true
	}
	return text
}

func (a *anonymizer) choose() {
	maps.DeleteFunc(a.names, func(w, _ string) bool { return a.kept[w] })
	byLetter := map[byte][]string{}
	for i, w := range slices.Sorted(maps.Keys(a.names)) {
		if uuid.MatchString(w) {
			a.names[w] = fmt.Sprintf("%08x-0000-4000-8000-%012[1]x", i+1)
			continue
		}
		first := min(w[0], 'z')
		byLetter[first] = append(byLetter[first], w)
	}
	for first, all := range byLetter {
		for i, w := range all {
			a.names[w] = fmt.Sprintf("%c%0*d", first, max(2, len(strconv.Itoa(len(all)))), i+1)
			if first <= '9' { // it must not become a number
				a.names[w] = a.names[w][:1] + "x" + a.names[w][1:]
			}
		}
	}
	a.chosen = true
}

// key renames the key of a label or a taint, or a value that may be one.
func (a *anonymizer) key(key string) string {
	if prefix := ownKey.FindString(key); prefix != "" {
		return prefix + a.rename(key[len(prefix):])
	} else if wellKnown.MatchString(key) {
		return a.constant(key)
	}
	return a.rename(key)
}

// setting renames a command, a variable or a config. The words in it that sim looks for must stay, and so must the names that have them.
func (a *anonymizer) setting(text string) string {
	for _, t := range term.FindAllString(text, -1) {
		for part := range strings.SplitSeq(t, ".") {
			if !a.chosen && a.filter.words(part) == part {
				a.keep(part)
			}
		}
	}
	return a.rename(text)
}

// change anonymizes a string. A class without a case of its own is treated as a name, of which the least stays.
func (a *anonymizer) change(of class, text string) string {
	if isAddress(text) { // withOtherAddresses has replaced it
		return text
	}
	switch of {
	case asPlain, asHidden:
		return text
	case asKey:
		a.seen[text] = asKey
		return a.key(text)
	case asConstant, asProvider:
		return a.constant(text)
	case asResource:
		const perClass = ".storageclass.storage.k8s.io/" // kubernetes.io/docs/concepts/policy/resource-quotas
		if storageClass, resource, is := strings.Cut(text, perClass); is {
			return a.rename(storageClass) + perClass + a.constant(resource)
		}
		return a.constant(text)
	case asTerm:
		for _, w := range word.FindAllString(text, -1) {
			a.kept[w] = a.kept[w] || a.isConstant(w)
		}
	case asVariable, asText:
		return a.setting(text)
	case asPath, asRequest:
		return a.unlessKnown(text)
	case asImage:
		return a.image(text)
	case asMessage:
		return a.message(text)
	case asSchedule:
		if isSchedule(text) {
			return text
		}
	}
	a.seen[text] = asName
	return a.rename(text)
}

func isAddress(text string) bool {
	if !strings.Contains(text, "/") {
		text += "/0"
	}
	_, err := netip.ParsePrefix(text) // unlike ParseAddr, it refuses a zone, which is free text
	return err == nil
}

// isSchedule reports whether a text is a cron schedule or a time zone.
func isSchedule(text string) bool {
	if strings.Contains(text, " ") || strings.HasPrefix(text, "@") {
		_, err := cron.ParseStandard(text)
		return err == nil
	}
	_, err := time.LoadLocation(text)
	return err == nil
}

// constant renames the words of a text that neither Kubernetes nor sim defines.
func (a *anonymizer) constant(text string) string { return a.renameUnless(a.isConstant, text) }

// unlessKnown renames a path or an image. A profile may know its words, but no name depends on them.
func (a *anonymizer) unlessKnown(text string) string { return a.renameUnless(a.isKnown, text) }

func (a *anonymizer) renameUnless(stays func(string) bool, text string) string {
	return word.ReplaceAllStringFunc(text, func(w string) string {
		if stays(w) {
			return w
		}
		return a.rename(w)
	})
}

func (a *anonymizer) isKnown(w string) bool { return a.filter.words(w) == w }

// isConstant reports whether a word is known, or is made of known words in camel case, as NoSchedule is.
func (a *anonymizer) isConstant(w string) bool {
	isUnknown := func(part string) bool { return !a.isKnown(part) }
	return a.isKnown(strings.ToLower(w)) || camelCase.MatchString(w) && !slices.ContainsFunc(secret.Words(w), isUnknown)
}

var (
	camelCase   = lazy.Regexp(`^([A-Za-z]+|v\d(alpha|beta)\d)$`)
	messagePart = lazy.Regexp(quoted.String() + `|[\pL\pN]+([_./-]+[\pL\pN]+)*`)
)

// message keeps the known words of a message, and renames the names in it as it does elsewhere.
func (a *anonymizer) message(text string) string {
	return messagePart.ReplaceAllStringFunc(text, func(part string) string {
		isOneWord := word.FindString(part) == part // then it may as well be a word of the sentence
		switch of := a.seen[part]; {
		case quoted.MatchString(part):
			return name.ReplaceAllStringFunc(part, a.key)
		case of != "" && !isOneWord:
			return a.change(of, part)
		}
		return a.constant(part)
	})
}

var name = lazy.Regexp(`[\pL\pN_./-]+`)

// image keeps of a registry nothing, and of the rest what a profile recognises.
func (a *anonymizer) image(image string) string {
	ref := imageref.Parse(image)
	author := path.Base(path.Dir(ref.Repository))
	if at := strings.LastIndex(image, author+"/"+ref.Name); at > 0 && !strings.Contains(author, ".") {
		image = image[at:]
	}
	if !slices.ContainsFunc(word.FindAllString(ref.Name, -1), func(w string) bool { return software()[w] }) {
		return a.rename(image)
	}
	return a.unlessKnown(image)
}

// software has the first words of the images that profiles recognise.
var software = sync.OnceValue(func() map[string]bool {
	all := map[string]bool{}
	for _, p := range profile.Builtin().All() {
		for _, image := range p.Recognise.Images {
			all[word.FindString(path.Base(image))] = true
		}
	}
	return all
})

// renameAttachments gives VolumeAttachments the names by which the controller finds them (pkg/volume/csi/csi_attacher.go:getAttachmentName).
func renameAttachments(d *lang.Dump) {
	handles := map[string]string{}
	for volume := range lang.Dumped[*corev1.PersistentVolume](d) {
		if volume.Spec.CSI != nil {
			handles[volume.Name] = volume.Spec.CSI.VolumeHandle
		}
	}
	for a := range lang.Dumped[*storagev1.VolumeAttachment](d) {
		if volume := a.Spec.Source.PersistentVolumeName; volume != nil && handles[*volume] != "" {
			a.Name = fmt.Sprintf("csi-%x", sha256.Sum256([]byte(handles[*volume]+a.Spec.Attacher+a.Spec.NodeName)))
		}
	}
}
