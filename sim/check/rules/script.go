package rules

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/shell"
)

// inline puts the scripts of ConfigMaps into the commands that run them, as sh -c has them: what a container runs is then told by its command, wherever the script stands.
func inline(objects []scenarios.Manifest) {
	for _, o := range objects {
		template := templateOf(o.Object)
		if template == nil {
			continue
		}
		pod := &template.Spec
		for i := range pod.Containers {
			c := &pod.Containers[i]
			run, text := scriptOfFile(objects, o.Object.GetNamespace(), pod, c, slices.Concat(c.Command, c.Args))
			if text != "" && !configures(c, run[0], text) && !unrunnable(objects, o.Object, template, c) {
				c.Command, c.Args = append([]string{"sh", "-c", text}, run...), nil
			}
		}
	}
}

// unrunnable reports whether a container lacks the interpreter of its script, which sh -c would hide.
func unrunnable(objects []scenarios.Manifest, of metav1.Object, template *corev1.PodTemplateSpec, c *corev1.Container) bool {
	w := &profile.Workload{Name: of.GetName(), Namespace: of.GetNamespace(), Template: template}
	for _, o := range objects {
		w.Objects = append(w.Objects, o.Object)
	}
	missing, _ := w.Unrunnable(c.Name)
	return missing != nil
}

// configures reports whether a file is an argument for the image's own script, such as the server's configuration.
func configures(c *corev1.Container, file, text string) bool {
	return c.Command == nil && c.Args[0] == file && !strings.HasPrefix(text, "#!") && path.Ext(file) != ".sh"
}

// uncomment takes the comments out of the scripts that containers, their probes and their hooks run: no rule takes a word of them for a command.
func uncomment(objects []scenarios.Manifest) {
	for _, o := range objects {
		template := templateOf(o.Object)
		if template == nil {
			continue
		}
		for _, containers := range [][]corev1.Container{template.Spec.InitContainers, template.Spec.Containers} {
			for i := range containers {
				c := &containers[i]
				uncommentIn(c.Command, c.Args)
				for _, run := range commandsOf(c) {
					uncommentIn(run.words)
				}
			}
		}
	}
}

// uncommentIn does so with the script of a command, whose words stand in one or two lists.
func uncommentIn(lists ...[]string) {
	words := slices.Concat(lists...)
	if len(words) == 0 {
		return
	}
	run, is := shell.Invoked(words)
	if !is || run.Text == "" {
		return
	}
	for _, list := range lists {
		if at := slices.Index(list, run.Text); at >= 0 {
			list[at] = shell.Uncommented(run.Text)
		}
	}
}

// scriptOfFile is the text of the script that a command runs from a file of a ConfigMap, and its name with its arguments; it is "" if there is none.
func scriptOfFile(objects []scenarios.Manifest, namespace string, pod *corev1.PodSpec, c *corev1.Container, words []string) (run []string, text string) {
	for len(words) > 0 {
		inner, is := shell.Launched(words)
		if !is {
			break
		}
		words = inner
	}
	if len(words) == 0 {
		return nil, ""
	}
	if by, is := shell.Invoked(words); is {
		if by.Text != "" && !strings.ContainsAny(by.Text, "\n;|&$`") { // sh -c /scripts/start.sh
			return scriptOfFile(objects, namespace, pod, c, strings.Fields(by.Text))
		}
		if by.File == "" {
			return nil, ""
		}
		words = by.Args
	}
	for _, o := range objects {
		config, is := o.Object.(*corev1.ConfigMap)
		if !is || config.Namespace != namespace {
			continue
		}
		for key, text := range config.Data {
			if mountedAt(pod, c, &settings{name: config.Name}, key) == path.Clean(words[0]) {
				return words, text
			}
		}
	}
	return nil, ""
}

// mountedAt is the path at which a container has a key of a ConfigMap as a file; "" if it has none.
func mountedAt(pod *corev1.PodSpec, c *corev1.Container, from *settings, key string) string {
	for _, mount := range c.VolumeMounts {
		for i := range pod.Volumes {
			file := ""
			if pod.Volumes[i].Name == mount.Name {
				file = fileOf(&pod.Volumes[i], from, key)
			}
			switch {
			case file == "":
			case mount.SubPath == "":
				return path.Join(mount.MountPath, file)
			case mount.SubPath == file:
				return path.Clean(mount.MountPath)
			}
		}
	}
	return ""
}
