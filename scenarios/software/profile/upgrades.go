package profile

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/imageref"
	"statefulsim/controller/lazy"
)

// Upgrades is what upstream says about starting another version on the same data.
type Upgrades struct {
	Images    []string `yaml:"images"`    // the last parts of the names of those whose tags are its versions
	KnownUpTo string   `yaml:"knownUpTo"` // nothing is known of later versions
	Stops     []string `yaml:"stops"`     // the versions that no upgrade may skip, oldest first
	Needs     []Need   `yaml:"needs"`     // the first that is not met counts
	Formats   []string `yaml:"formats"`   // the versions that begin a new format of files; between two of them any step works
	Up        string   `yaml:"up"`        // what an upgrade to another series takes; with formats, one to another format
	Down      string   `yaml:"down"`      // what such a downgrade takes, if upstream does not support it
	Source    string   `yaml:"source"`    // where upstream documents its upgrades
}

// Need says that a version, or a later one, takes over only from some version on.
type Need struct {
	Version string `yaml:"version"` // the first that has this need
	From    string `yaml:"from"`    // the oldest version from which it can take over
}

// Step is what is known of giving the data of one image to another. It is zero if that simply works.
type Step struct {
	Refused string // why upstream does not support it, as a clause
	Unknown string // or else why it may not work, as a clause
	How     string // what to do if it is refused, as sentences
	Up      bool   // it leads to a newer format
}

// version is the numbers with which a tag begins.
type version []int

var tagParts = lazy.Regexp(`^v?([0-9]{1,4}(?:\.[0-9]{1,4})*)((?:[-_].*?)??)(?:-r[0-9]+)?$`)

// versionOf also returns the rest of the tag, without the revision of its build.
func versionOf(tag string) (v version, variant string) {
	found := tagParts.FindStringSubmatch(tag)
	if found == nil {
		return nil, tag
	}
	for part := range strings.SplitSeq(found[1], ".") {
		n, _ := strconv.Atoi(part)
		v = append(v, n)
	}
	return v, found[2]
}

// compare is 0 if one version begins with the other.
func (v version) compare(other version) int {
	n := min(len(v), len(other))
	return slices.Compare(v[:n], other[:n])
}

func (v version) to(text string) int { other, _ := versionOf(text); return v.compare(other) }

func (v version) series() version { return v[:min(len(v), 2)] }

func (v version) String() string {
	return strings.ReplaceAll(strings.Trim(fmt.Sprint([]int(v)), "[]"), " ", ".")
}

// Step compares two images of the software. The profile may be nil.
func (p *Profile) Step(before, after string) Step {
	old, now := imageref.Parse(before), imageref.Parse(after)
	was, wasVariant := versionOf(old.Tag)
	is, isVariant := versionOf(now.Tag)
	listed := p != nil && slices.Contains(p.Upgrades.Images, old.Name) && slices.Contains(p.Upgrades.Images, now.Name)
	// A tag such as 7 or latest may stand for another version once its digest changes.
	pinned := old.Digest == "" || now.Digest == "" || old.Digest == now.Digest || len(is) > 1
	sameVersion := old.Tag == now.Tag && pinned
	var s Step
	if listed && was != nil && is != nil && !sameVersion {
		s = p.step(was, is)
	}
	switch {
	case s != Step{}:
	case old.Repository != now.Repository:
		s.Unknown = "it is another image, whose scripts and paths may differ"
	case sameVersion:
	case !listed || was == nil || is == nil:
		s.Unknown = "no profile has upgrade paths for these tags"
	case wasVariant != isVariant:
		s.Unknown = "it is another variant of the image, whose user and libraries may differ"
	}
	return s
}

func (p *Profile) step(was, is version) Step {
	u := &p.Upgrades
	refused := func(how, format string, args ...any) Step {
		return Step{Refused: p.Name + " " + fmt.Sprintf(format, args...), How: how + " Source: " + u.Source + "."}
	}
	format := func(v version) (begins string) {
		for _, f := range u.Formats {
			if v.to(f) >= 0 {
				begins = f
			}
		}
		return begins
	}
	var first []string
	for _, stop := range u.Stops {
		if was.to(stop) < 0 && is.to(stop) > 0 {
			first = append(first, stop)
		}
	}
	for _, need := range u.Needs {
		if was.to(need.From) < 0 && is.to(need.Version) >= 0 {
			first = append(first, need.From)
		}
	}
	up, beyond := is.compare(was) > 0, max(is.to(u.KnownUpTo), was.to(u.KnownUpTo)) > 0
	switch other := is.series().compare(was.series()) != 0; {
	case first != nil:
		return refused("Upgrade to "+first[0]+" first.", "does not support an upgrade from %s straight to %s", was.series(), is.series())
	case format(was) != format(is):
		s := refused(map[bool]string{true: u.Up, false: u.Down}[up], "%s cannot use the data directory that %s %s wrote",
			format(is), p.Name, cmp.Or(format(was), was.String()))
		s.Up = up
		return s
	case other && !up && u.Down != "" && u.Formats == nil:
		return refused(u.Down, "%s cannot simply take over the data of the newer %s", is.series(), was.series())
	case beyond:
		return Step{Unknown: "the upgrade paths of " + p.Name + " are known up to " + u.KnownUpTo}
	case u.Formats != nil:
	case len(was) < 2 || len(is) < 2:
		return Step{Unknown: "a tag with one number does not tell the version"}
	case is.compare(was) < 0:
		return Step{Unknown: p.Name + " does not promise that an older version reads the data"}
	case other && u.Up != "":
		return Step{Unknown: u.Up}
	}
	return Step{}
}

func (k *checker) upgrades(u *Upgrades) {
	if u.Images == nil && u.KnownUpTo == "" {
		return
	}
	k.need(u.Images != nil && u.Source != "", "upgrades needs images, knownUpTo and source")
	all := slices.Concat(u.Stops, u.Formats, []string{u.KnownUpTo})
	for _, need := range u.Needs {
		all = append(all, need.Version, need.From)
	}
	for _, text := range all {
		v, rest := versionOf(text)
		k.need(v != nil && rest == "", "upgrades has %q in place of a version such as \"8.4\"; knownUpTo is required", text)
	}
}
