package search

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"

	"statefulsim/controller/api"
	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
	"statefulsim/sim/serve"
)

// Step is a part of a workload: objects to apply, or else a line of sim do.
type Step struct {
	Text    string
	Objects []*unstructured.Unstructured
}

// ReadSteps reads steps. Each is YAML of several lines, the name of a file that ends in .yaml, .yml or .json, or a line of sim do. It checks
// what needs no cluster.
func ReadSteps(texts []string) (steps []Step, err error) {
	for i, text := range texts {
		step, err := readStep(text)
		if err != nil {
			return nil, fmt.Errorf("step %d: %w", i+1, err)
		}
		steps = append(steps, step)
	}
	return steps, nil
}

func readStep(text string) (step Step, err error) {
	data := source.ToUTF8([]byte(text))
	switch {
	case strings.TrimSpace(text) == "":
		return step, errors.New("it is empty: give a manifest, or a line such as \"delete mysqlcluster shop\"")
	case strings.Contains(text, "\n"):
	case slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(text)):
		step.Text = "apply " + text
		if data, err = source.LoadFile(text, source.MaxManifestBytes); err != nil {
			return step, err
		}
	default:
		return Step{Text: text}, serve.CheckLine(text)
	}
	var names []string
	for documents := yaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(data))); ; {
		u := &unstructured.Unstructured{}
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			break
		} else if err = cmp.Or(err, yaml.Unmarshal(document, &u.Object)); err != nil {
			return step, fmt.Errorf("it is no manifest: %w", err)
		} else if len(u.Object) == 0 {
			continue
		} else if u.GetKind() == "" || u.GetName() == "" || u.GetAPIVersion() == "" {
			return step, errors.New("an object lacks apiVersion, kind or metadata.name")
		}
		step.Objects, names = append(step.Objects, u), append(names, "the "+u.GetKind()+" "+u.GetName())
	}
	if len(names) == 0 {
		return step, errors.New("its manifest has no objects")
	}
	step.Text = cmp.Or(step.Text, "apply "+words.And(names))
	return step, nil
}

// refused is the error of a step or a request that the cluster does not accept.
type refused struct{ error }

func (r *run) carryOut(step Step) error {
	if step.Objects == nil {
		if _, err := (serve.Client{URL: serve.InProcess, HTTP: r.HTTP}).Do(context.Background(), serve.Line{Text: step.Text}); err != nil {
			return refused{err}
		}
	}
	for _, u := range step.Objects {
		if err := r.send(http.MethodPatch, u.GroupVersionKind(), u.GetNamespace(), u.GetName(), types.ApplyPatchType, u.Object); err != nil {
			return err
		}
	}
	return nil
}

// send sends a request about one object.
func (r *run) send(method string, kind schema.GroupVersionKind, namespace, name string, patch types.PatchType, content any) error {
	served := api.Resources(r.view())
	i := slices.IndexFunc(served, func(res *api.Resource) bool { return res.GVK == kind })
	if i < 0 {
		return refused{fmt.Errorf("the cluster has no kind %s in %s: add its CustomResourceDefinition to the manifests", kind.Kind, kind.GroupVersion())}
	}
	url := "/apis/" + kind.GroupVersion().String()
	if kind.Group == "" {
		url = "/api/" + kind.Version
	}
	if served[i].Namespaced {
		url += "/namespaces/" + cmp.Or(namespace, metav1.NamespaceDefault)
	}
	if url += "/" + served[i].Plural + "/" + name; patch == types.ApplyPatchType {
		url += "?fieldManager=kubectl&force=true"
	}
	var body []byte
	if content != nil {
		body, _ = json.Marshal(content) // it was read from JSON
	}
	req, err := http.NewRequest(method, serve.InProcess+url, bytes.NewReader(body))
	if err != nil {
		return refused{err}
	}
	req.Header = http.Header{"Content-Type": {string(patch)}, "User-Agent": {"kubectl"}}
	resp, err := r.HTTP.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode < http.StatusBadRequest {
		return nil
	}
	var status metav1.Status
	_ = json.NewDecoder(resp.Body).Decode(&status)
	return refused{errors.New(cmp.Or(status.Message, resp.Status))}
}
