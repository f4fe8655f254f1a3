package software

import (
	"path"
	"slices"
	"strings"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
)

// User is as whom the images of a publisher run, whatever is in them; 0 is root at first, or not known (bitnami/charts: values.yaml of each).
func User(image string) int64 {
	if _, two, _ := nameOf(image); path.Dir(two) == "bitnami" || path.Dir(two) == "bitnamilegacy" {
		return 1001
	}
	return 0
}

// sclorg are registries with images for OpenShift, which run as any user (https://github.com/sclorg; OpenShift documentation, "Creating images", Support arbitrary user ids).
var sclorg = []string{"registry.redhat.io/", "registry.access.redhat.com/", "quay.io/sclorg/", "quay.io/fedora/", "quay.io/centos7/"}

// ForOpenShift reports whether an image is made for OpenShift. That gives each pod a group for its volumes, and refuses pods that choose their own.
func ForOpenShift(image string) bool {
	return slices.ContainsFunc(sclorg, func(registry string) bool { return strings.HasPrefix(image, registry) })
}

// Unsure reports whether an image is one of docker.io/bitnami by its digest: those with a version are gone from there, and so may this one be.
func Unsure(image string) bool {
	return strings.HasPrefix(onHub(image), "bitnami/") && strings.Contains(image, "@")
}

// OnlyLatest reports whether Docker Hub has an image under no other tag than one that moves on: that is so of docker.io/bitnami since 2025 (see Moved).
func OnlyLatest(image string) bool { return strings.Contains(Moved(image+":1"), "bitnamilegacy") }

// Moved is the name under which a registry has an image that is no longer where a manifest looks for it; "" if nothing is known. Since 2025 docker.io/bitnami has no
// images with a version (github.com/bitnami/containers/issues/83267). Whether that is so of the base image minideb is not known.
func Moved(image string) string {
	name := onHub(image)
	if Withdrawn(image) {
		return "quay.io/" + name
	}
	_, _, tag := nameOf(image)
	if rest, is := strings.CutPrefix(name, "bitnami/"); is && tag != "" && !strings.HasPrefix(rest, "minideb:") && !profile.Moves(tag) && !strings.Contains(image, "@") {
		return "docker.io/bitnamilegacy/" + rest
	}
	return ""
}

// Withdrawn reports whether Docker Hub has an image under no tag, while quay.io has the same tags and digests. Profiles list such images in
// their setting withdrawn.
func Withdrawn(image string) bool {
	_, two, _ := nameOf(image)
	return strings.HasPrefix(onHub(image), two) && slices.ContainsFunc(profile.Builtin().All(), func(p *profile.Profile) bool {
		return slices.Contains(profile.Usual(p, fact.Withdrawn), two)
	})
}
