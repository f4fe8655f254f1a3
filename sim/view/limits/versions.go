package limits

import (
	"slices"
	"strconv"

	"statefulsim/controller/imageref"
	"statefulsim/controller/lazy"
	"statefulsim/sim/internal/database/release"
)

// version is the major, the minor and the patch number in the tag of an image, as far as it has these.
type version []int

var numbered = lazy.Regexp(`^(?:RELEASE\.|v)?(\d+)(?:[.-](\d+))?(?:[.-](\d+))?`)

func versionOf(image string) (v version) {
	if r := release.Of(image); r.Name == "postgres" && r.Major >= 10 { // its second number counts patches
		return version{r.Major, 0, r.Minor}
	}
	for i, number := range numbered.FindStringSubmatch(imageref.Parse(image).Tag) {
		if n, err := strconv.Atoi(number); i > 0 && err == nil {
			v = append(v, n)
		}
	}
	return v
}

// compare orders two versions by their first numbers, as far as both have them.
func (v version) compare(other version, numbers int) int {
	n := min(len(v), len(other), numbers)
	return slices.Compare(v[:n], other[:n])
}

// downgrade finds a member that starts on the files that a newer version has left: one of a newer series, or else only a later patch.
func (d *database) downgrade(patch bool) *meeting {
	return d.first(func(l *life) string {
		if l.before == nil || l.Empty || l.Behind {
			return ""
		}
		is, was := versionOf(l.Image), versionOf(l.before.Image)
		if is.compare(was, 3) >= 0 || patch != (is.compare(was, 2) == 0) {
			return ""
		}
		return " starts with version " + imageref.Parse(l.Image).Tag + " on data of " + imageref.Parse(l.before.Image).Tag
	})
}

func (d *database) mixedVersions() *meeting {
	return d.first(func(l *life) string {
		for _, other := range d.runningAt(l.From) {
			if versionOf(l.Image).compare(versionOf(other.Image), 2) != 0 {
				return " runs version " + imageref.Parse(l.Image).Tag + " beside members with " + imageref.Parse(other.Image).Tag
			}
		}
		return ""
	})
}
