package apiserver

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"sigs.k8s.io/yaml"

	"statefulsim/controller/api"
)

// TestNodePorts takes Services through their types. The generated requests seldom build on each other for that long.
func TestNodePorts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPair()
		p.compare(api.Request{Method: http.MethodPost, Path: "/api/v1/namespaces", Body: []byte(`{"metadata": {"name": "n"}}`)})
		for _, c := range []struct {
			method, name, spec string
			code               int
		}{
			{"POST", "a", "{type: NodePort, ports: [{port: 1, nodePort: 30001}]}", 201},
			{"POST", "b", "{type: NodePort, ports: [{port: 1, nodePort: 30001}]}", 422},
			{"POST", "b", "{type: NodePort, ports: [{port: 1, nodePort: 80}]}", 422},
			{"POST", "b", "{ports: [{port: 1, nodePort: 30002}]}", 422},
			{"POST", "b", "{type: NodePort, ports: [{name: a, port: 1, nodePort: 30002}, {name: b, port: 2, nodePort: 30002}]}", 422},
			{"POST", "b", "{type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30001, ports: [{port: 1}]}", 500},
			{"POST", "b", "{type: LoadBalancer, externalTrafficPolicy: Local, ports: [{name: a, port: 1}, {name: b, port: 1, protocol: UDP}]}", 201},
			{"PUT", "b", "{type: LoadBalancer, externalTrafficPolicy: Local, ports: [{name: a, port: 1}, {name: c, port: 2}]}", 200},
			{"PATCH", "b", "{healthCheckNodePort: 30003}", 422},
			{"PATCH", "b", "{ports: [{name: a, port: 1, nodePort: 30001}]}", 422},
			{"PATCH", "b", "{type: NodePort}", 200},
			{"PATCH", "b", "{type: ClusterIP}", 200},
			{"PATCH", "b", "{type: LoadBalancer, allocateLoadBalancerNodePorts: false}", 200},
			{"PATCH", "a", "{type: ClusterIP}", 200},
			{"PATCH", "b", "{ports: [{name: a, port: 1, nodePort: 30001}]}", 200},
		} {
			req := api.Request{Method: c.method, Path: "/api/v1/namespaces/n/services/" + c.name, Agent: agent, Type: jsonType,
				Body: must(yaml.YAMLToJSON([]byte("{metadata: {name: " + c.name + "}, spec: " + c.spec + "}")))}
			switch c.method {
			case http.MethodPost:
				req.Path = strings.TrimSuffix(req.Path, "/"+c.name)
			case http.MethodPatch:
				req.Type = "application/merge-patch+json"
			}
			if ours, _, found := p.compare(req); ours.Code != c.code || len(found) > 0 {
				t.Errorf("%s %s %s: %d, want %d; differences: %v", c.method, c.name, c.spec, ours.Code, c.code, found)
			}
		}
	})
}
