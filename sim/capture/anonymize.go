package capture

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/imageref"
	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/profile"
	"statefulsim/scenarios/redact"
)

// Anonymize returns a scrubbed cluster with other names and IP addresses, and the replacement of each word and address.
//
// It replaces words rather than whole names, since names are made of each other: data-orders-0 is the claim data of a pod of the set orders. A word
// becomes its first letter and a number, so that names stay in their order, which decides ties.
func Anonymize(d *lang.Dump) (*lang.Dump, map[string]string) {
	a := &anonymizer{kept: map[string]bool{}, names: map[string]string{}, filter: newFilter(&lang.Dump{})}
	a.keep(meaningful)
	objects, addresses := withOtherAddresses(d.Objects)
	for _, address := range addresses {
		a.keep(address)
	}
	for _, obj := range objects {
		edited(obj, func(t tree) { a.object(obj, t) })
	}
	a.choose()
	hidden := *d
	hidden.Context = ""
	hidden.Name, hidden.Objects = "cluster", make([]kinds.Object, len(d.Objects))
	for i, obj := range objects {
		hidden.Objects[i] = edited(obj, func(t tree) { a.object(obj, t) })
	}
	renameAttachments(&hidden)
	maps.Copy(a.names, addresses)
	return &hidden, a.names
}

// anonymizer goes through the objects twice: it collects their words, and then replaces them.
type anonymizer struct {
	kept   map[string]bool
	names  map[string]string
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
	kafka zookeeper sentinel
	ToBeDeletedByClusterAutoscaler DeletionCandidateOfClusterAutoscaler CriticalAddonsOnly agentpool SIM LEFT OUT sim left out`

var (
	word   = lazy.Regexp(`[\pL\pN]+`)
	quoted = lazy.Regexp(`"[^"]*"|\{[^}]*\}|\[[^\]]*\]|(container|pod)=\S+|(Secret|ConfigMap) \S+/\S+`)
	// wellKnown matches the key of a label or the name of a driver that a project or a cloud defines, and not the owner of the cluster.
	wellKnown = lazy.Regexp(`^([a-z0-9.-]+\.)?(kubernetes\.io|k8s\.io|karpenter\.sh|k8s\.aws|aws\.com|eks\.amazonaws\.com|eksctl\.io|gke\.io|google\.com|` +
		`azure\.com|openstack\.org|cnpg\.io|strimzi\.io|helm\.sh|istio\.io|linkerd\.io|rancher\.io|openebs\.io|longhorn\.io|microk8s\.io|nvidia\.com|` +
		`cybozu\.com|elastic\.co|statefulsim)(/|$)`)
	ownKey = lazy.Regexp(`^(node-role|node-restriction)\.kubernetes\.io/`) // the owner chooses what follows
	// quantity matches a word that is no name: a number, perhaps with a unit, or a version. A longer number may be that of an account.
	quantity = lazy.Regexp(`^v?[0-9]{1,10}[A-Za-z]{0,3}$`)
)

// rename replaces the words of a text.
func (a *anonymizer) rename(text string) string {
	return word.ReplaceAllStringFunc(text, func(w string) string {
		if len(w) < 3 || a.kept[w] || quantity.MatchString(w) || redact.StandIn.FindString(w) == w {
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
	for _, w := range slices.Sorted(maps.Keys(a.names)) {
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
		return key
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

func (a *anonymizer) object(obj kinds.Object, t tree) {
	switch obj.(type) {
	case *corev1.Node:
		only(at(t, "status", "nodeInfo"), "kubeletVersion", "operatingSystem", "architecture")
	case *corev1.Service:
		delete(at(t, "status"), "loadBalancer")
	case *corev1.ConfigMap:
		t["data"], t["binaryData"] = a.mapping(at(t, "data"), a.setting, a.setting), a.mapping(at(t, "binaryData"), a.setting, same)
		t = tree{"metadata": t["metadata"]}
	case *kinds.Other:
		if kinds.Of(obj).Custom() && t["spec"] != nil {
			t["spec"] = mapTexts(t["spec"], a.setting)
			t = tree{"metadata": t["metadata"], "status": t["status"]}
		}
	}
	a.value("", t)
}

func same(text string) string { return text }

func (a *anonymizer) mapping(t tree, key, value func(string) string) tree {
	renamed := tree{}
	for k, v := range t {
		renamed[key(k)] = mapTexts(v, value)
	}
	return renamed
}

// fixed has the fields whose values Kubernetes defines, although they begin in lower case.
var fixed = []string{"apiVersion", "apiGroup", "kind", "uid", "resourceVersion", "$patch", "resource", "resources", "rules", "capabilities", "nodeInfo",
	"allocatable", "capacity", "hard", "used", "overhead", "allocatedResources", "admissionReviewVersions"}

// value returns the value of a field with other names.
func (a *anonymizer) value(field string, value any) any {
	switch t := at(value); {
	case slices.Contains(fixed, field):
		return value
	case t != nil && slices.Contains([]string{"labels", "matchLabels", "nodeSelector"}, field), field == "selector" && isLabels(t):
		return a.mapping(t, a.key, a.rename)
	case t != nil && field == "annotations":
		return a.mapping(t, same, a.annotation)
	case t != nil && slices.Contains([]string{"parameters", "volumeAttributes", "options", "attachmentMetadata"}, field):
		return a.mapping(t, a.key, a.setting)
	case slices.Contains([]string{"command", "args", "mountOptions", "httpHeaders"}, field):
		return mapTexts(value, a.setting)
	case field == "env":
		for _, v := range items(value) {
			for key, inner := range at(v) {
				if key == "valueFrom" {
					a.value(key, inner)
				} else {
					at(v)[key] = mapTexts(inner, a.setting)
				}
			}
		}
		return value
	}
	switch v := value.(type) {
	case string:
		return a.scalar(field, v)
	case []any:
		for i := range v {
			v[i] = a.value(field, v[i])
		}
	case tree:
		delete(v, "imageID")
		delete(v, "containerID")
		for key := range v {
			v[key] = a.value(key, v[key])
		}
	}
	return value
}

// isLabels tells the selector of a Service from one with matchLabels.
func isLabels(selector tree) bool {
	return selector != nil && selector["matchLabels"] == nil && selector["matchExpressions"] == nil
}

// timestamp matches a time of the API.
var timestamp = lazy.Regexp(`^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-][\d:]+)$`)

func (a *anonymizer) annotation(value string) string {
	if timestamp.MatchString(value) || value == "yes" {
		return value
	}
	return name.ReplaceAllStringFunc(value, a.key)
}

func (a *anonymizer) scalar(field, text string) string {
	switch field {
	case "message", "fieldPath":
		return quoted.ReplaceAllStringFunc(text, func(part string) string { return name.ReplaceAllStringFunc(part, a.key) })
	case "image", "names":
		return a.image(text)
	case "providerID":
		scheme, _, _ := strings.Cut(text, "://")
		return scheme + "://"
	case "key", "topologyKey", "topologyKeys", "matchLabelKeys", "mismatchLabelKeys", "finalizers", "conditionType":
		return a.key(text)
	case "driver", "provisioner", "attacher": // it is also a name, and a part of others
		if wellKnown.MatchString(text) {
			return a.keep(text)
		}
	case "path", "mountPath", "subPath":
		return a.unlessKnown(text)
	case "value", "values", "name":
	case "type":
		return a.typeName(text)
	default:
		if text == "" || unicode.IsUpper(rune(text[0])) && !strings.ContainsAny(text, " ./:") || timestamp.MatchString(text) { // as Kubernetes' constants
			return text
		}
	}
	return a.rename(text)
}

// typeName renames the type of a condition, which a readiness gate may name.
func (a *anonymizer) typeName(text string) string {
	if strings.Contains(text, "/") {
		return a.key(text)
	}
	return text
}

var name = lazy.Regexp(`[\w./-]+`)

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

// unlessKnown renames a path or an image. A profile may know its words, but no name depends on them.
func (a *anonymizer) unlessKnown(text string) string {
	return word.ReplaceAllStringFunc(text, func(w string) string {
		if a.filter.words(w) == w && (len(w) <= 10 || !unicode.IsDigit(rune(w[0]))) {
			return w
		}
		return a.rename(w)
	})
}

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
