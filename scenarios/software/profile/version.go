package profile

import (
	"strconv"
	"strings"

	"statefulsim/controller/imageref"
	"statefulsim/controller/lazy"
)

var (
	// moving are tags, or their beginnings, that their owners give to each new version: latest, stable, and those that say only what an
	// image is built on or has in it.
	moving = lazy.Regexp(`^(?:latest|management|stable|edge|nightly|main|master|lts|current|alpine[0-9.]*|slim|bookworm|bullseye|buster|trixie|jammy|noble)(?:-|$)`)
	// built finds the day or the commit of a build in a tag: main-20250912204714, master-1a2b3c4.
	built   = lazy.Regexp(`[-.][0-9a-f]{7,40}(?:[-.]|$)`)
	numbers = lazy.Regexp(`^v?([0-9]+(?:\.[0-9]+)*)`)
)

// Moves reports whether a tag is given to each new version.
func Moves(tag string) bool { return moving.MatchString(tag) && !built.MatchString(tag) }

// Since reports whether an image is of a version or a newer one. One without a tag, or with one that moves, is of the newest.
func Since(image, version string) bool {
	older, known := compareVersion(image, version)
	return known && !older
}

// Before reports whether an image is known to be older than a version.
func Before(image, version string) bool {
	older, _ := compareVersion(image, version)
	return older
}

// compareVersion takes a tag with fewer numbers for the newest version that begins so.
func compareVersion(image, version string) (older, known bool) {
	ref := imageref.Parse(image)
	found := numbers.FindStringSubmatch(ref.Tag)
	if found == nil { // VERSION is in advice for that which such an image has now
		return false, Moves(ref.Tag) || ref.Tag == "VERSION" || ref.Tag+ref.Digest == ""
	}
	has, wanted := strings.Split(found[1], "."), strings.Split(version, ".")
	for i := range min(len(has), len(wanted)) {
		is, _ := strconv.Atoi(has[i])
		if wants, _ := strconv.Atoi(wanted[i]); is != wants {
			return is < wants, true
		}
	}
	return false, true
}
