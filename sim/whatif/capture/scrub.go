package capture

import (
	"encoding/base64"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/software/settings"
)

// Scrub returns a cluster without Secrets, and with only the fields in allowlist.yaml. Of free text, such as the config of a
// database, only known words stay: see filter. Templates that were equal stay equal, and others stay different.
func Scrub(d *lang.Dump) *lang.Dump {
	s := &scrubber{filter: newFilter(d), configMaps: map[string]*corev1.ConfigMap{}, needed: map[configKey]bool{}, readings: map[string]*reading{},
		marks: map[string]string{}}
	for c := range lang.Dumped[*corev1.ConfigMap](d) {
		s.configMaps[c.Namespace+"/"+c.Name] = c
	}
	safe := *d
	safe.Objects = slices.DeleteFunc(slices.Clone(d.Objects), func(obj kinds.Object) bool { return kinds.Of(obj) == kinds.Secret })
	if !d.Lacks(kinds.Secret) { // or else new pods would wait for their Secrets forever
		safe.Gaps = append(slices.Clone(d.Gaps), lang.Gap{Kind: kinds.Secret})
	}
	c := copier{change: s.change, before: s.cut, after: s.markTemplate}
	for _, configMaps := range []bool{false, true} { // the pods say what is needed of them
		for i, obj := range safe.Objects {
			if (kinds.Of(obj) == kinds.ConfigMap) == configMaps {
				s.namespace = obj.GetNamespace()
				safe.Objects[i] = c.object(obj)
			}
		}
	}
	return &safe
}

type scrubber struct {
	*filter
	namespace  string // of the present object
	configMaps map[string]*corev1.ConfigMap
	needed     map[configKey]bool
	readings   map[string]*reading
	marks      map[string]string
}

type configKey struct{ namespace, name, key string }

func (s *scrubber) change(of class, text string) string {
	switch of {
	case asText, asRequest:
		return s.words(text)
	case asHidden:
		return base64.StdEncoding.EncodeToString([]byte(settings.Hidden))
	case asProvider:
		return providerScheme.FindString(text)
	}
	return text
}

var (
	providerScheme = lazy.Regexp(`^[\w-]+://`)
	comment        = lazy.Regexp(`(?m)^[ \t]*#([^!\n].*)?$`)
)

// cut removes the text that the allowlist permits, but that the simulation does not read in this place.
func (s *scrubber) cut(r *rule, t tree) {
	switch {
	case r.shape == "PodSpec":
		s.podSpec(t)
	case r.fields["message"] != nil:
		s.message(t)
	case r == ruleOf(kinds.ConfigMap):
		s.configMap(text(at(t, "metadata")["name"]), at(t, "data"))
	}
}

func (s *scrubber) configMap(name string, data tree) {
	for key, value := range data {
		data[key] = settings.Hidden
		if s.needed[configKey{s.namespace, name, key}] {
			data[key] = comment.ReplaceAllString(text(value), "")
		}
	}
}

// markTemplate gives a pod template a number for what was left out of it, since any difference makes another revision.
func (s *scrubber) markTemplate(r *rule, t tree, leftOut []any) {
	if r.shape != "PodTemplate" {
		return
	}
	earlier := at(t, "metadata", "annotations")[dumpfile.LeftOutAnnotation] // if the dump is a snapshot
	if len(leftOut) == 0 && earlier == nil {
		return
	}
	for _, key := range []string{"metadata", "annotations"} {
		if at(t, key) == nil {
			t[key] = tree{}
		}
		t = at(t, key)
	}
	t[dumpfile.LeftOutAnnotation] = s.number([]any{earlier, append([]any{}, leftOut...)})
}

func (s *scrubber) number(of any) string {
	content := string(marshalled(of))
	if s.marks[content] == "" {
		s.marks[content] = strconv.Itoa(len(s.marks) + 1)
	}
	return s.marks[content]
}

// ownMessages has the reasons whose messages Kubernetes makes of names and numbers alone. Others may quote a program, a driver or a webhook.
var ownMessages = []string{
	"Unschedulable", "SchedulingGated", "FailedScheduling", "CrashLoopBackOff", "CreateContainerConfigError", "ContainersNotReady",
	"ContainersNotInitialized", "ReadinessGatesNotReady", "KubeletReady", "KubeletHasSufficientMemory", "KubeletHasNoDiskPressure",
	"KubeletHasSufficientPID", "NodeStatusUnknown", "MinimumReplicasAvailable", "MinimumReplicasUnavailable", "NewReplicaSetAvailable",
	"ReplicaSetUpdated", "ProgressDeadlineExceeded",
}

func (s *scrubber) message(t tree) {
	switch reason := text(t["reason"]); {
	case slices.Contains(ownMessages, reason):
	case slices.Contains([]string{"FailedMount", "ProvisioningFailed", "ErrImagePull", "ImagePullBackOff"}, reason):
		t["message"] = s.words(text(t["message"]))
	default:
		delete(t, "message")
	}
}
