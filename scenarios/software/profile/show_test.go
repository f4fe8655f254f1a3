package profile_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/scenarios/software/profile"
)

var show = flag.String("show", "", "print what the profiles read in these manifests, separated by commas")

// An aid for those who write profiles.
func TestShow(t *testing.T) {
	if *show == "" {
		t.Skip("needs -args -show FILE")
	}
	for name := range strings.SplitSeq(*show, ",") {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		var objects []metav1.Object
		for document := range strings.SplitSeq(string(text), "\n---") {
			var is metav1.TypeMeta
			_ = yaml.Unmarshal([]byte(document), &is) // what is no object has no kind
			o := map[string]metav1.Object{"StatefulSet": &appsv1.StatefulSet{}, "ConfigMap": &corev1.ConfigMap{}, "Secret": &corev1.Secret{},
				"Service": &corev1.Service{}, "Job": &batchv1.Job{}}[is.Kind]
			if o != nil && yaml.Unmarshal([]byte(document), o) == nil {
				o.SetNamespace(corev1.NamespaceDefault)
				objects = append(objects, o)
			}
		}
		for _, o := range objects {
			if set, is := o.(*appsv1.StatefulSet); is {
				describe(profile.OfSet(set, objects))
			}
		}
	}
}

func describe(w *profile.Workload) {
	for _, c := range w.Template.Spec.Containers {
		p := profile.Builtin().Recognise(w, c.Name)
		if p == nil {
			continue
		}
		s := p.Read(w, c.Name)
		fmt.Printf("%s/%s: %s, image %q, %d ways, mode %v, gaps %v\n", w.Name, c.Name, p.Name, s.Image, len(s.Pods[0].Configs), s.Text("{{mode}}"), s.Config().Gaps)
		for _, c := range s.Config().Way.Commands {
			if !c.Builtin {
				fmt.Printf("  $ %.120q\n", strings.Join(c.Words, " "))
			}
		}
		for _, e := range s.Config().Entries {
			fmt.Printf("  %s = %.80q (%s)\n", e.Key, e.Value, e.From.Name)
		}
		for name := range p.Settings {
			f := s.Variable(name)
			fmt.Printf("  * %s: %q %s %s\n", name, f.Value, f.Ground, f.Why)
		}
		for _, f := range s.Findings() {
			fmt.Printf("  ! %s: %s %v\n", f.Pitfall.ID, f.Says, f.Unknown)
		}
	}
}
