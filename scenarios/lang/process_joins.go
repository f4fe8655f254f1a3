package lang

import "cmp"

// DatabaseOf returns the set after which the database of a set is named: the one that it joins, or else itself.
func (s *Scenario) DatabaseOf(namespace, set string) string {
	return cmp.Or(s.Runs.In(namespace, set).Joins, set)
}

// Watches reports whether its pods only watch the servers of another set, as Sentinels do. They have no data.
func (p Process) Watches() bool { return p.Joins != "" && p.Kind == sentinelKind.Name }

// Disagrees returns why the members of a set cannot be part of the database that they join, and the fix; "" if they can.
func (p Process) Disagrees(joined Process) (problem, cure string) {
	own, other := Settings[Partitions](&p), Settings[Partitions](&joined)
	switch {
	case joined.Joins == p.Joins:
		return "a set cannot join itself", "remove joins: only the other sets of the database need it"
	case joined.Joins != "":
		return p.Joins + " joins " + joined.Joins + " itself, and all sets of a database must join the same one", "write joins: " + joined.Joins
	case p.Kind != joined.Kind, p.Software() != joined.Software():
		return p.Name() + " cannot join " + p.Joins + ", which runs " + joined.Name(), "write process: " + joined.Name()
	case own.Elects != other.Elects || own.Acknowledges != other.Acknowledges:
		return "this set and " + p.Joins + " differ in who elects or acknowledges", "give both the same elects and acknowledges"
	}
	return "", ""
}
