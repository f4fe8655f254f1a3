package against

import "statefulsim/sim/check"

// Brief returns the verdict as one line among those of a repository.
func (r *Report) Brief() check.Brief {
	return check.Brief{Mark: r.mark, Says: r.summary, Harm: []int{len(r.of(Worse))}, Bugs: r.Bugs}
}
