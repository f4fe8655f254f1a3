package check

import (
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/sim/check/rules"
)

// clientless finds images that have no program of a database (GoogleCloudPlatform/cloud-sdk-docker: Dockerfile; aws/aws-cli: docker/Dockerfile; curl/curl-container: Dockerfile).
var clientless = lazy.Regexp(`^(?:docker\.io/)?(?:library/)?(?:(?:alpine|busybox|debian|ubuntu|google/cloud-sdk|amazon/aws-cli|curlimages/curl)(?:[:@]|$)|gcr\.io/google\.com/cloudsdktool/)`)

// brings are programs that may bring such a program into a container, or run it in another one.
var brings = strings.Fields("apk apt apt-get yum dnf microdnf pip* conda curl wget kubectl docker ssh chroot nsenter")

// fails says why the Job makes no backup of a set; "" if it may make one.
func (d *dump) fails(b *baseScenario, s *rules.Set) string {
	if lacks := d.lacks(b); lacks != "" {
		return "its container does not start because " + lacks
	}
	if d.toolless() {
		return "its image " + d.image + " has no " + d.tool
	}
	if refusal := b.JobRefusal(s, d.home, d.pod); refusal != nil && refusal.Unless == "" {
		return refusal.Command.Program() + " sends no password"
	}
	return ""
}

// toolless reports whether the image in which the copy is to be made is known to lack the program for it, and nothing may bring that there.
func (d *dump) toolless() bool {
	return clientless.MatchString(d.image) && !runsAny(d.commands, brings...) && d.run.Words[0] == d.tool && d.run.Env.Value("PATH") == ""
}

// tied is a claim that only one node can use at a time, and that both the Job's pod and those of the set mount; "" if there is none. The scheduler does not look at that
// (https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes).
func (d *dump) tied(b *baseScenario, s *rules.Set) string {
	if d.home != s.Namespace {
		return ""
	}
	for _, v := range d.pod.Volumes {
		if of := v.PersistentVolumeClaim; of != nil && slices.Contains(volumesOf(s), of.ClaimName) && b.OnOneNode(s, of.ClaimName) {
			return of.ClaimName
		}
	}
	return ""
}
