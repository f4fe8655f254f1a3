package kro

import (
	"fmt"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"slices"

	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/json"

	"statefulsim/controller/addon/kro/graph"
)

// usual has values for the fields in which any text would make an expression fail, as JSON.
var usual = map[string][]string{
	"backupSchedule":        {`""`, `"0 0 3 * * *"`, `"0  3 * * *"`, `"@daily"`},
	"backupURL":             {`""`, `"s3://backups"`, `"gs://backups/shop/"`, `"s3://backups/one.xbackup.gz"`},
	"initBucketURL":         {`""`, `"s3://backups/one.xbackup.gz"`},
	"minAvailable":          {`"1"`, `"2"`, `"50%"`, `"75%"`, `"some"`},
	"mysqlConf":             {`{}`, `{"max-connections": 200, "innodb-buffer-size": "128M", "sync-binlog": 0}`},
	"persistentVolumeClaim": {`{}`, `{"resources": {"requests": {"storage": "5Gi"}}}`, `{"accessModes": ["ReadWriteOncePod"], "storageClassName": "fast"}`},
}

func oneOf[T any](dice *rand.Rand, among ...T) T { return among[dice.IntN(len(among))] }

func parsed(text string) (v any) {
	if err := json.Unmarshal([]byte(text), &v); err != nil {
		panic(err) // the texts are constant, or come from JSON
	}
	return v
}

// randomValue draws a value for a field of a schema. It leaves out about half of the fields that are not required.
func randomValue(dice *rand.Rand, name string, s *extv1.JSONSchemaProps) any {
	switch {
	case usual[name] != nil:
		return parsed(oneOf(dice, usual[name]...))
	case s.Enum != nil:
		return parsed(string(oneOf(dice, s.Enum...).Raw))
	case s.Type == "string":
		return fmt.Sprint(oneOf(dice, "a", "shop", "b"), dice.IntN(8))
	case s.Type == "integer":
		return dice.Int64N(5)
	case s.Type == "number":
		return oneOf[any](dice, int64(3), 0.5)
	case s.Type == "boolean":
		return dice.IntN(3) > 0
	case s.Type == "array":
		items := make([]any, dice.IntN(4))
		for i := range items {
			items[i] = randomValue(dice, "", s.Items.Schema)
		}
		return items
	}
	o := graph.Object{}
	for _, field := range slices.Sorted(maps.Keys(s.Properties)) {
		if of := s.Properties[field]; slices.Contains(s.Required, field) || dice.IntN(5) < 3 {
			o[field] = randomValue(dice, field, &of)
		}
	}
	for i := 0; s.Properties == nil && i < dice.IntN(3); i++ {
		o[oneOf(dice, "tier", "name", "app.kubernetes.io/name")] = oneOf(dice, "one", "two")
	}
	return o
}

// world is the state of a cluster. What it has of an object depends on the seed and the object's name alone, so both sides see the same.
type world struct {
	seed   uint64
	health int // the chance in 10 that an object exists, and that it is ready
}

func (w *world) find(desired graph.Object) graph.Object {
	name := fnv.New64()
	name.Write([]byte(graph.Describe(desired)))
	dice := rand.New(rand.NewPCG(w.seed, name.Sum64()))
	if dice.IntN(10) >= w.health {
		return nil
	}
	o := runtime.DeepCopyJSON(desired)
	graph.WithoutNulls(o)
	maps.Copy(o["metadata"].(graph.Object), graph.Object{"uid": fmt.Sprint(dice.Uint32()), "generation": int64(2), "creationTimestamp": "2031-04-05T06:07:08Z"})
	if dice.IntN(10) < w.health {
		settle(o)
	} else if dice.IntN(2) == 0 {
		o["status"] = graph.Object{"observedGeneration": dice.Int64N(3), "readyReplicas": dice.Int64N(3), "phase": "Terminating", "succeeded": int64(0)}
	}
	return o
}

// settle gives an object what it has once it is ready.
func settle(o graph.Object) {
	switch spec, _ := o["spec"].(graph.Object); o["kind"] {
	case "StatefulSet", "Deployment":
		o["status"] = graph.Object{"observedGeneration": int64(2), "readyReplicas": spec["replicas"]}
	case "Job":
		o["status"] = graph.Object{"succeeded": int64(1)}
	case "Namespace":
		o["status"] = graph.Object{"phase": "Active"}
	case "Service":
		spec["clusterIP"] = "10.96.0.7"
	case "Secret":
		o["data"] = graph.Object{"password": "c2VjcmV0"}
	case "MysqlCluster":
		o["spec"] = graph.Object{"secretName": "root", "sidecarImage": "sidecar:1", "backupURL": "s3://all"}
	}
}
