package profile

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"
)

// Example is the server of a StatefulSet named db, with a Service of that name, in short.
type Example struct {
	Image     string             `yaml:"image"`     // by default the first that the profile knows
	Command   []string           `yaml:"command"`   // of the container, in place of the image's entrypoint
	Args      []string           `yaml:"args"`      // the arguments of the container
	Script    string             `yaml:"script"`    // in place of the command
	Env       map[string]string  `yaml:"env"`       // the variables of the container
	Files     map[string]string  `yaml:"files"`     // mounted from a ConfigMap, by their paths
	Volumes   []string           `yaml:"volumes"`   // where claims of 10Gi are mounted
	Replicas  int32              `yaml:"replicas"`  // how many pods the set has
	Container map[string]any     `yaml:"container"` // further fields of the container
	Pod       map[string]any     `yaml:"pod"`       // fields of the pod's spec; its containers stand beside the server
	Services  map[string][]int32 `yaml:"services"`  // further ones, with a cluster IP and these ports
	Job       string             `yaml:"job"`       // the script of a Job beside the set
}

// Objects returns the example's StatefulSet, and the other objects.
func (e *Example) Objects(p *Profile) (*appsv1.StatefulSet, []metav1.Object, error) {
	c := corev1.Container{Name: "db", Image: cmp.Or(e.Image, p.usualImage()), Command: e.Command, Args: e.Args}
	if e.Script != "" {
		c.Command = []string{"bash", "-c", e.Script}
	}
	meta, replicas := metav1.ObjectMeta{Name: "db", Namespace: corev1.NamespaceDefault}, cmp.Or(e.Replicas, 1)
	set := &appsv1.StatefulSet{ObjectMeta: meta, Spec: appsv1.StatefulSetSpec{Replicas: &replicas, ServiceName: "db"}}
	pod := &set.Spec.Template.Spec
	if err := cmp.Or(convert(e.Container, &c), convert(e.Pod, pod)); err != nil {
		return nil, nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(e.Env)) {
		c.Env = append(c.Env, corev1.EnvVar{Name: name, Value: e.Env[name]})
	}
	files := &corev1.ConfigMap{ObjectMeta: meta, Data: map[string]string{}}
	source := &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: "db"}}
	pod.Volumes = append(pod.Volumes, corev1.Volume{Name: "files", VolumeSource: corev1.VolumeSource{ConfigMap: source}})
	for i, name := range slices.Sorted(maps.Keys(e.Files)) {
		key := fmt.Sprint("file", i)
		files.Data[key] = e.Files[name]
		c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: "files", MountPath: name, SubPath: key})
	}
	for i, dir := range e.Volumes {
		claim := corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint("data", i)}}
		claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("10Gi")}
		set.Spec.VolumeClaimTemplates = append(set.Spec.VolumeClaimTemplates, claim)
		c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: claim.Name, MountPath: dir})
	}
	pod.Containers = append([]corev1.Container{c}, pod.Containers...)
	others := []metav1.Object{files, &corev1.Service{ObjectMeta: meta, Spec: corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone}}}
	for _, name := range slices.Sorted(maps.Keys(e.Services)) {
		service := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: meta.Namespace}}
		for _, port := range e.Services[name] {
			service.Spec.Ports = append(service.Spec.Ports, corev1.ServicePort{Port: port})
		}
		others = append(others, service)
	}
	if e.Job != "" {
		job := &batchv1.Job{ObjectMeta: meta}
		job.Spec.Template.Spec.Containers = []corev1.Container{{Name: "job", Image: c.Image, Command: []string{"bash", "-c", e.Job}}}
		others = append(others, job)
	}
	return set, others, nil
}

// Server reads the example.
func (e *Example) Server(p *Profile) (*Server, error) {
	set, others, err := e.Objects(p)
	if err != nil {
		return nil, err
	}
	return p.Read(OfSet(set, others), "db"), nil
}

func convert(fields map[string]any, into any) error {
	if fields == nil {
		return nil
	}
	text, err := yaml.Marshal(fields)
	if err != nil {
		return err
	}
	return yaml.UnmarshalStrict(text, into)
}
