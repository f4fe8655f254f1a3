package surroundings

import (
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"text/template"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
)

// Known is what the caller knows about the software in the manifests.
type Known struct {
	Runs     []string // the processes of the sets, as lines of the key runs
	StandIns []string // what it means that some of them only stand in for the software

	// Written has the Services through which clients write data that a set keeps, with the selectors that the simulated
	// databases need. The manifests may have them with other selectors, or not at all.
	Written []*corev1.Service

	// Read has the Services among which the reader chooses. Without any, it takes one that selects the pods.
	Read []*corev1.Service

	// Defects say why the real pods or Services cannot work. No model acts them out, so each fails an expectation.
	Defects []string
}

// Starter writes a first scenario for manifests, which are files in fsys, the directory of the new scenario. It deletes one pod, and has
// expectations that apply to any set. The error has type Problems if the manifests are invalid; otherwise it is that of w.
func Starter(w io.Writer, fsys fs.FS, known Known, manifests ...string) error {
	st := starter{Known: known}
	for _, file := range manifests {
		st.Manifests = append(st.Manifests, source.Scalar(file))
	}
	s, err := parser.Parse("scenario", []byte("for: 1m\nmanifests: ["+strings.Join(st.Manifests, ", ")+"]\nruns: {"+strings.Join(known.Runs, ", ")+"}\n"), fsys)
	if err != nil {
		return err
	}
	if given, is := fsys.(*objects.Given); is {
		st.Manifests = given.Entries()
	}
	if problems := misnamed(s.Objects); len(problems) > 0 {
		return problems
	}
	for _, needed := range []bool{false, true} { // the scenario is about Kafka, not about its ZooKeeper
		for _, m := range s.Objects {
			if set, is := m.Object.(*appsv1.StatefulSet); is && keeps(s, set.Name) == needed {
				st.set(set)
				st.services(set, s.Objects)
			}
		}
	}
	if len(st.Sets) == 0 {
		return source.Problems{{Pos: source.Pos{File: manifests[0]}, What: "the manifests have no StatefulSet", Cure: "add the file that has it"}}
	}
	st.Around = Around(s.Objects, Room{})
	st.chooseWriter(s.Objects)
	return template.Must(template.New("starter").Parse(starterPage)).Execute(w, &st)
}

// keeps reports whether a database in parts needs a set for its map.
func keeps(s *lang.Scenario, set string) bool {
	for _, runs := range s.Runs {
		if runs.Is().Divides && runs.Needs == set {
			return true
		}
	}
	return false
}

// misnamed reports names that the API server would reject. The starter contains names without quotes, and such a name could break a line.
func misnamed(objects []lang.Manifest) (problems source.Problems) {
	check := func(m lang.Manifest, path, name string) {
		if name != "" && !lang.ObjectName.MatchString(name) {
			problems = append(problems, m.Problem(path, words.Quoted(name)+" is not a valid name for an "+
				"object", "use lower-case letters, digits, '-' and '.'"))
		}
	}
	for _, m := range objects {
		check(m, "metadata.name", m.Object.GetName())
		check(m, "metadata.namespace", m.Object.GetNamespace())
		if set, is := m.Object.(*appsv1.StatefulSet); is {
			for i, template := range set.Spec.VolumeClaimTemplates {
				if class := template.Spec.StorageClassName; class != nil {
					check(m, fmt.Sprintf("spec.volumeClaimTemplates[%d].spec.storageClassName", i), *class)
				}
			}
		}
	}
	return problems
}

// starter has the data for starterPage.
type starter struct {
	Known
	Manifests []string
	Sets      []startedSet
	Around    *Surroundings
	Client    *corev1.Service // one that the sets serve without a primary
	Primary   *corev1.Service // one that only the primary of a database can serve
	ToAll     *corev1.Service // one that takes writes and leads to all pods
	Writer    *corev1.Service // the one that the writer uses; nil if there is no writer
	Added     string          // the manifest of Writer, if the scenario has to add it
	Unfilled  []string        // the names of those without a selector
}

type startedSet struct {
	Name, Fact string // Fact is the set in a condition
	Replicas   int32
	Pod        string // the first pod
	Namespace  string
}

// set takes in a set.
func (st *starter) set(set *appsv1.StatefulSet) {
	is := startedSet{Name: set.Name, Fact: "set." + set.Name, Replicas: 1, Namespace: set.Namespace}
	if !selectable.MatchString(set.Name) || slices.Contains(celWords, set.Name) {
		is.Fact = fmt.Sprintf("set[%q]", set.Name)
	}
	if n := set.Spec.Replicas; n != nil {
		is.Replicas = *n
	}
	is.Pod = fmt.Sprintf("%s-%d", set.Name, objects.LastOrdinal(set, new(int32))+1)
	st.Sets = append(st.Sets, is)
}

// selectable matches a name that can follow a dot in CEL, unless it is one of celWords.
var (
	selectable = lazy.Regexp(`^[a-z][a-z0-9]*$`)
	celWords   = []string{"true", "false", "null", "in"}
)

// services looks for a Service that a client can use without a primary, and for one that needs a primary.
func (st *starter) services(set *appsv1.StatefulSet, objects []lang.Manifest) {
	pods := labels.Set(set.Spec.Template.Labels)
	asPrimary := labels.Merge(pods, labels.Set{"role": "primary"})
	for _, m := range objects {
		service, is := m.Object.(*corev1.Service)
		if !is || service.Namespace != set.Namespace {
			continue
		}
		if len(service.Spec.Selector) == 0 {
			if service.Spec.Type != corev1.ServiceTypeExternalName && !slices.Contains(st.Unfilled, service.Name) {
				st.Unfilled = append(st.Unfilled, service.Name)
			}
			continue
		}
		isRead := func(read *corev1.Service) bool {
			return read.Namespace == service.Namespace && read.Name == service.Name
		}
		if len(st.Read) > 0 && !slices.ContainsFunc(st.Read, isRead) {
			continue
		}
		selector := labels.SelectorFromSet(service.Spec.Selector)
		if st.ToAll == nil && selector.Matches(pods) {
			st.ToAll = st.written(service)
		}
		switch headless := service.Spec.ClusterIP == corev1.ClusterIPNone; {
		case selector.Matches(pods) && (st.Client == nil || st.Client.Spec.ClusterIP == corev1.ClusterIPNone && !headless):
			st.Client = service
		case !selector.Matches(pods) && selector.Matches(asPrimary):
			st.Primary = service
		}
	}
}

// Uses returns a Service as a client names it, and the rest of that client.
func (st *starter) Uses(service *corev1.Service) string {
	text := service.Name
	if service.Namespace != corev1.NamespaceDefault {
		text += ", namespace: " + service.Namespace
	}
	return text + ", zone: " + st.Around.Cluster.Nodes[0].Zone + ", rate: 2, from: 1m"
}

// Caveats returns the stand-ins as lines of comments.
func (st *starter) Caveats() (lines []string) {
	for _, text := range st.StandIns {
		for _, line := range words.Lines("", words.Printable(text), 130) {
			lines = append(lines, "# "+line)
		}
	}
	return lines
}

// Unmet returns the names of the expectations for Defects, as YAML.
func (st *starter) Unmet() (names []string) {
	for _, defect := range st.Defects {
		names = append(names, source.JSONString("sim check finds no defect ("+words.Printable(defect)+")"))
	}
	return names
}

// Deleted returns the set whose pod is deleted: the one whose first pod takes all writes, or else the first one that has
// pods, or nil.
func (st *starter) Deleted() *startedSet {
	for i, set := range st.Sets {
		if st.Writer != nil && st.Writer.Spec.Selector[appsv1.StatefulSetPodNameLabel] == set.Pod {
			return &st.Sets[i]
		}
	}
	for i := range st.Sets {
		if st.Sets[i].Replicas > 0 {
			return &st.Sets[i]
		}
	}
	return nil
}

// AllReady returns the condition that all pods of all sets are ready.
func (st *starter) AllReady() string {
	conditions := make([]string, len(st.Sets))
	for i, set := range st.Sets {
		conditions[i] = fmt.Sprintf("%s.readyReplicas == %d", set.Fact, set.Replicas)
	}
	return strings.Join(conditions, " && ")
}

// Length returns the length of the run. A slow start of a pod takes a minute.
func (st *starter) Length() string {
	pods := int32(0)
	for _, set := range st.Sets {
		pods += set.Replicas
	}
	return fmt.Sprintf("%dm", 10+2*pods)
}
