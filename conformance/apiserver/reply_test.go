package apiserver

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"mime"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"
)

// codecs read and write what a client with Go types would.
var codecs = func() serializer.CodecFactory {
	all := runtime.NewScheme()
	check(scheme.AddToScheme(all))
	check(apiextensionsv1.AddToScheme(all))
	check(metav1.AddMetaToScheme(all))
	return serializer.NewCodecFactory(all)
}()

// reply is what a client sees of an answer.
type reply struct {
	Code       int      `json:"code"`
	Type       string   `json:"type"`
	Warnings   []string `json:"warnings,omitempty"`
	RetryAfter int      `json:"retryAfter,omitempty"`
	Body       any      `json:"body"`
	Then       *reply   `json:"then,omitempty"` // the next page of a list; after a write, what a read returns
}

// decoded returns a body in any format as JSON values.
func decoded(contentType string, body []byte) (media string, value any) {
	switch media, _, _ = mime.ParseMediaType(contentType); media {
	case yamlType:
		body = must(yaml.YAMLToJSON(body))
	case protobufType:
		body = text(must(runtime.Decode(codecs.UniversalDeserializer(), body)))
	}
	if json.Unmarshal(body, &value) != nil {
		return media, string(body)
	}
	return media, value
}

// chosen matches what a server chooses freely: UIDs, generated names and addresses.
var chosen = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b(new|kube-api-access)-[a-z0-9]{5}\b|\b10\.96\.\d+\.\d+\b`)

// normal returns a reply without what must differ. before is the state in which both servers got the request. What that has is compared as it is.
func normal(r *reply, before *state) (value any) {
	check(json.Unmarshal(text(r), &value))
	return before.normal("", value)
}

func (s *state) normal(key string, value any) any {
	switch v := value.(type) {
	case tree:
		for key, child := range v {
			v[key] = s.normal(key, child)
		}
	case []any:
		for i, child := range v {
			v[i] = s.normal(key, child)
		}
		if key == "causes" { // upstream lists conflicts in the order of a map
			slices.SortFunc(v, func(a, b any) int { return bytes.Compare(text(a), text(b)) })
		}
	case float64:
		if key == "nodePort" || key == "healthCheckNodePort" {
			return "(chosen)"
		}
	case string:
		if version, _ := strconv.ParseInt(v, 10, 64); key == "resourceVersion" && version > s.revision {
			return "(new)"
		}
		if v != "" && (key == "continue" || key == "token") {
			return "(chosen)"
		}
		return chosen.ReplaceAllStringFunc(v, func(found string) string {
			if s.mentions(found + `"`) {
				return found
			}
			return "(chosen)"
		})
	}
	return value
}

// difference is one place at which two replies differ. The values are JSON; one that is missing is null.
type difference struct{ path, ours, theirs string }

func (d difference) String() string {
	return fmt.Sprintf("%s\n      ours:     %.600s\n      upstream: %.600s", d.path, d.ours, d.theirs)
}

// differences compares two values. Replies with different codes have only that difference, shown with their messages.
func differences(path string, ours, theirs any) (found []difference) {
	if reflect.DeepEqual(ours, theirs) {
		return nil
	}
	a, isTree := ours.(tree)
	b, bothTrees := theirs.(tree)
	if isTree && bothTrees {
		if a["code"] != b["code"] && a["body"] != nil {
			return []difference{{path + ".code", outcome(a), outcome(b)}}
		}
		both := maps.Clone(a)
		maps.Copy(both, b)
		for _, key := range slices.Sorted(maps.Keys(both)) {
			found = append(found, differences(path+"."+key, a[key], b[key])...)
		}
		return found
	}
	x, _ := ours.([]any)
	y, _ := theirs.([]any)
	if len(x) == 0 || len(x) != len(y) {
		return []difference{{path, string(text(ours)), string(text(theirs))}}
	}
	for i := range x {
		found = append(found, differences(path+"[]", x[i], y[i])...)
	}
	return found
}

func outcome(r tree) string {
	message, _ := at(r, "body", "message").(string)
	return strings.TrimSpace(fmt.Sprint(r["code"], " ", message))
}
