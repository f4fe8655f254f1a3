// Package e2e runs Kubernetes' own end-to-end tests for StatefulSets against sim serve. They take long to build, so they need a tag:
//
//	go test -tags e2e -count=1 -v ./e2e
package e2e
