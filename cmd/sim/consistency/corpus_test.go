package consistency

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
)

// original is a manifest from which inputs are made.
type original struct {
	name    string
	objects objects
	flawed  bool // it is the example of a mistake
}

func (o original) String() string { return o.name }

// library returns the workloads of the scenarios, and those of testdata/servers.yaml.
var library = sync.OnceValue(func() (all []original) {
	files := must(readTree(moduleRoot, "scenarios/manifests"))
	for _, name := range files.names() {
		if found := (tree{name: files[name]}).objects(); found.workload() != nil {
			all = append(all, original{name: name, objects: found})
		}
	}
	for _, server := range testdata("servers.yaml").items("servers") {
		expanded := expand(profileOf(server.text("image")), server).clone()
		all = append(all, original{name: server.text("name"), objects: expanded})
	}
	return all
})

func testdata(name string) object { return parse(string(must(os.ReadFile("testdata/" + name)))) }

// profiles reads the built-in profiles as plain YAML, in the format that users write too.
var profiles = sync.OnceValue(func() (all objects) {
	files := must(readTree(moduleRoot, "scenarios/software/profile/profiles"))
	for _, name := range files.names() {
		if path.Ext(name) == ".yaml" && !strings.HasSuffix(name, ".runbooks.yaml") {
			all = append(all, parse(files[name]))
		}
	}
	return all
})

func profileOf(image string) object {
	name, _, _ := strings.Cut(path.Base(image), ":")
	return profiles().find(func(p object) bool { return slices.Contains(p.list("recognise.images"), any(name)) })
}

// profileExamples returns the examples of all modes and pitfalls, and each profile's image without any settings.
var profileExamples = sync.OnceValue(func() (all []original) {
	for _, profile := range profiles() {
		add := func(examples objects, flawed bool) {
			for _, example := range examples {
				if imageOf(profile, example) != "" {
					name := fmt.Sprintf("example %04x of %s", uint16(hash(example)), profile.text("name"))
					all = append(all, original{name, expand(profile, example).clone(), flawed})
				}
			}
		}
		add(objects{{}}, false)
		for _, mode := range profile.items("modes") {
			add(mode.items("examples"), mode.text("shape") == "separate")
		}
		for _, pitfall := range profile.items("pitfalls") {
			add(pitfall.items("examples.fires"), true)
			add(pitfall.items("examples.silent"), false)
		}
	}
	return all
})

func imageOf(profile, example object) string {
	image := cmp.Or(example.text("image"), profile.text("images.0.match.0"), profile.text("recognise.images.0"))
	return strings.NewReplacer("library/", "", "*/", "/", "*", "").Replace(strings.TrimPrefix(image, "*/"))
}

func newObject(apiVersion, kind, name string, spec object) object {
	o := object{"apiVersion": apiVersion, "kind": kind, "metadata": object{"name": name}}
	if spec != nil {
		o["spec"] = spec
	}
	return o
}

func newStatefulSet(name, image string) object {
	return newObject("apps/v1", "StatefulSet", name, parse(fmt.Sprintf(`
serviceName: %[1]s
selector: {matchLabels: {app: %[1]s}}
template:
  metadata: {labels: {app: %[1]s}}
  spec: {containers: [{name: %[1]s, image: %[2]q}]}`, name, image)))
}

func newService(name, app string, ports ...any) object {
	service := newObject("v1", "Service", name, object{"selector": object{"app": app}})
	for i, port := range ports {
		service.add("spec.ports", object{"name": fmt.Sprint("port", i), "port": port})
	}
	return service
}

func newPDB(set object, maxUnavailable int) object {
	spec := object{"maxUnavailable": maxUnavailable, "selector": object{"matchLabels": set.get(podLabels)}}
	return newObject("policy/v1", "PodDisruptionBudget", set.name(), spec).beside(set)
}

const pvcSpec = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}"

func mountPVC(set object, name string, dir any) {
	set.add(pvcTemplates, object{"metadata": object{"name": name}, "spec": parse(pvcSpec)})
	set.add(mainContainer+".volumeMounts", object{"name": name, "mountPath": dir})
}

// expand makes complete manifests of an example, which describes the server of a StatefulSet named db in short.
func expand(profile, example object) objects {
	set := exampleStatefulSet(profile, example.clone())
	headless := newService("db", "db", cmp.Or(profile.get("settings.port.default"), any(7000)))
	headless.set("spec.clusterIP", "None")
	headless.set("spec.publishNotReadyAddresses", true)
	all := objects{headless, set}
	for _, name := range slices.Sorted(maps.Keys(example.at("services"))) {
		all = append(all, newService(name, "db", example.list("services."+name)...))
	}
	if files := example.at("files"); len(files) > 0 {
		config := newObject("v1", "ConfigMap", "db", nil)
		set.add(podSpec+".volumes", parse("{name: files, configMap: {name: db}}"))
		for i, file := range slices.Sorted(maps.Keys(files)) {
			key := fmt.Sprint("file", i)
			config.set("data."+key, files[file])
			set.add(mainContainer+".volumeMounts", object{"name": "files", "mountPath": file, "subPath": key})
		}
		all = append(all, config)
	}
	if script := example.text("job"); script != "" {
		job := newObject("batch/v1", "Job", "setup", parse("template: {spec: {restartPolicy: OnFailure}}"))
		job.add(podSpec+".containers",
			object{"name": "job", "image": imageOf(profile, example), "command": []any{"bash", "-c", script}})
		all = append(all, job)
	}
	return all
}

func exampleStatefulSet(profile, example object) object {
	set := newStatefulSet("db", imageOf(profile, example))
	set.set("spec.replicas", cmp.Or(example["replicas"], any(1)))
	server := set.at(mainContainer)
	maps.Copy(server, example.at("container"))
	maps.Copy(set.at(podSpec), example.at("pod"))
	set.set(podSpec+".containers", append([]any{server}, example.list("pod.containers")...))
	for _, field := range []string{"command", "args"} {
		for _, word := range example.list(field) {
			server.add(field, fmt.Sprint(word))
		}
	}
	if script := example.text("script"); script != "" {
		server["command"] = []any{"bash", "-c", script}
	}
	for _, name := range slices.Sorted(maps.Keys(example.at("env"))) {
		server.add("env", object{"name": name, "value": fmt.Sprint(example.at("env")[name])})
	}
	volumes := example.list("volumes")
	if dir := profile.text("settings.dataDir.default"); volumes == nil && dir != "" {
		volumes = []any{dir}
	}
	for i, dir := range volumes {
		mountPVC(set, fmt.Sprint("data", i), dir)
	}
	return set
}
