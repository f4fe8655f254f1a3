package objects

import (
	"statefulsim/controller/kinds"
	"statefulsim/scenarios/source"
)

// inGroup has the groups in which the kinds of OpenShift are now. At first they had the apiVersion v1, as the kinds of Kubernetes.
//
// Source: openshift/api, DeprecatedInstallWithoutGroup in legacy.go of each group.
var inGroup = map[string]string{
	"DeploymentConfig": "apps.openshift.io",
	"Build":            "build.openshift.io", "BuildConfig": "build.openshift.io",
	"Image": "image.openshift.io", "ImageStream": "image.openshift.io", "ImageStreamImport": "image.openshift.io", "ImageStreamMapping": "image.openshift.io", "ImageStreamTag": "image.openshift.io",
	"ClusterNetwork": "network.openshift.io", "EgressNetworkPolicy": "network.openshift.io", "HostSubnet": "network.openshift.io", "NetNamespace": "network.openshift.io",
	"OAuthClient": "oauth.openshift.io",
	"Project":     "project.openshift.io", "ProjectRequest": "project.openshift.io",
	"ClusterResourceQuota":       "quota.openshift.io",
	"Route":                      "route.openshift.io",
	"SecurityContextConstraints": "security.openshift.io",
	"Template":                   "template.openshift.io",
	"Group":                      "user.openshift.io", "Identity": "user.openshift.io", "User": "user.openshift.io",
}

// inServedVersion returns an object in the version in which it is read. An API server converts the versions that it serves, too.
func inServedVersion(n *source.Node) *source.Node {
	version, name := n.TextAt("apiVersion"), n.TextAt("kind")
	if version == "v1" {
		if of := inGroup[name]; of != "" {
			return withVersion(n, of+"/v1")
		}
		return n
	}
	if kind, known := kinds.Named(name); known && kind.Custom() && group(version) == kind.GroupVersion().Group {
		return withVersion(n, kind.GroupVersion().String())
	}
	return newerAutoscaler(successor(n))
}

func withVersion(n *source.Node, version string) *source.Node {
	return n.Replace("apiVersion", &source.Node{Place: n.Get("apiVersion").Place, Kind: source.String, Text: version, Size: 1})
}

// inVersionOf returns an object as a patch changes it: in the version in which it is read, if the patch has that one.
func inVersionOf(patch, n *source.Node) *source.Node {
	if served := inServedVersion(n); served.TextAt("apiVersion") == patch.TextAt("apiVersion") {
		return served
	}
	return n
}
