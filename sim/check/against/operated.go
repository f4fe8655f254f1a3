package against

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/scenarios/operated"
	"statefulsim/scenarios/source"
)

// A set that stands for the resource of a real operator has no edits of its own: those of the resource count for it.

// text returns the object as its file has it, or as its operator would create it.
func (o *object) text() []byte {
	if o.MadeFor == nil {
		return o.JSON()
	}
	data, _ := json.Marshal(o.Object) // API objects can be written
	return data
}

// readFor returns the databases of some sets for which the object of an edit was read, in either version.
func (c *Comparison) readFor(e *edit, sets []string) (all []*operated.Database) {
	for _, name := range sets {
		for _, set := range []*object{c.after.set(name), c.before.set(name)} {
			if set != nil && set.MadeFor != nil && sourceOf(set.MadeFor, e) != nil {
				all = append(all, set.MadeFor)
			}
		}
	}
	return all
}

// sourceOf returns the object of an edit among those of a database; nil if it is none of them.
func sourceOf(d *operated.Database, e *edit) *source.Node {
	if at := slices.IndexFunc(d.Sources, func(n *source.Node) bool { return operated.Title(n) == e.object().String() }); at >= 0 {
		return d.Sources[at]
	}
	return nil
}

// feeds reports whether an edit is in a field from which one of some sets is made.
func (c *Comparison) feeds(e *edit, sets []string) bool {
	read, path := c.readFor(e, sets), written(e.object().tree, e.path)
	return read != nil && !slices.ContainsFunc(read, func(d *operated.Database) bool {
		return slices.ContainsFunc(d.Unread(sourceOf(d, e), "spec"), func(unread string) bool { return within(path, unread) })
	})
}

// ignored reports whether an edit of a resource changes any field that the stand-in for its operator does not read.
func (c *Comparison) ignored(e *edit) bool {
	return slices.ContainsFunc(c.readFor(e, c.staying()), func(d *operated.Database) bool {
		return slices.ContainsFunc(d.Unread(sourceOf(d, e), e.path[0].key), func(unread string) bool {
			was, is := written(e.before.tree, e.path), written(e.after.tree, e.path)
			return within(was, unread) || within(unread, was) || within(is, unread) || within(unread, is)
		})
	})
}

// idle reports whether an edit replaces a value of a resource by one that gives the same stand-in: then what it does is not simulated.
func (c *Comparison) idle(e *edit) bool {
	if e.was == nil || e.is == nil {
		return false
	}
	files, err := c.after.without([]*edit{e})
	if err != nil {
		return false
	}
	undone, err := read(files, c.options)
	standIn := func(v *version) (all []any) {
		for _, o := range v.objects {
			if d := o.MadeFor; d != nil {
				all = append(all, o.tree, d.Backup, len(d.Findings))
				if m := d.In(o.Object.GetName()); m != nil {
					all = append(all, m.Runs)
				}
			}
		}
		return all
	}
	return err == nil && reflect.DeepEqual(standIn(undone), standIn(c.after))
}

func within(path, outer string) bool {
	return strings.HasPrefix(path+".", outer+".") || strings.HasPrefix(path, outer+"[")
}

// findOperated reports what the way from the old resources to the new ones does to the databases that run.
func (c *Comparison) findOperated() {
	for _, name := range c.staying() {
		was, is := c.before.set(name), c.after.set(name)
		if was.MadeFor == nil || is.MadeFor == nil {
			continue
		}
		worse := func(id, says, detail string) {
			c.add(&Finding{Kind: Worse, ID: id, Sets: []string{name}, Says: says, Detail: detail + goAhead(id), Accepted: c.accepts(id, is), Place: c.after.place(is.Pos)})
		}
		d, before, after := is.MadeFor, was.Object.(*appsv1.StatefulSet), is.Object.(*appsv1.StatefulSet)
		if what, class := otherClaims(before, after); class && d.Operator.OwnsPods { // no claim template stands in the way
			c.unread("the storage class of "+name, name+": the claims that exist do not "+what+".")
		} else if what != "" {
			worse(immutable, fmt.Sprintf("The volumes of %s cannot %s.", name, what), "A claim that exists can only grow. Move the data to new members or to a new cluster.")
		}
		if c.after.pods(name) < c.before.pods(name) && d.Operator.Refuses != "" {
			worse(immutable, fmt.Sprintf("%s cannot be scaled down.", d), d.Operator.Refuses)
		}
	}
}

// replaces reports whether the change gives the pods of a set that both versions have another template.
func (c *Comparison) replaces(set string) bool {
	was, is := c.before.set(set).Object.(*appsv1.StatefulSet), c.after.set(set)
	return is.MadeFor != nil && !reflect.DeepEqual(was.Spec.Template, is.Object.(*appsv1.StatefulSet).Spec.Template) ||
		slices.ContainsFunc(c.edits, func(e *edit) bool { return e.after == is && e.below("spec", "template") })
}

// otherClaims says what a change asks of the claims that they cannot do; "" if nothing. class tells that it is only another class.
func otherClaims(before, after *appsv1.StatefulSet) (what string, class bool) {
	was, is := before.Spec.VolumeClaimTemplates, after.Spec.VolumeClaimTemplates
	switch {
	case len(was) != len(is):
		return "change between claims and storage in the pod", false
	case len(is) == 0:
	case is[0].Spec.Resources.Requests.Storage().Cmp(*was[0].Spec.Resources.Requests.Storage()) < 0:
		return "shrink to " + is[0].Spec.Resources.Requests.Storage().String(), false
	case was[0].Spec.StorageClassName != nil && is[0].Spec.StorageClassName != nil && *was[0].Spec.StorageClassName != *is[0].Spec.StorageClassName:
		return "move to the class " + *is[0].Spec.StorageClassName, true
	}
	return "", false
}

// removedResource describes the removal of a set that stood for a resource. It returns false for any other set.
func (c *Comparison) removedResource(f *Finding, was, is *object) bool {
	d := was.MadeFor
	if d == nil {
		return false
	}
	switch stays := slices.ContainsFunc(c.after.objects, func(o *object) bool { return o.String() == d.String() && !o.simulated }); {
	case is != nil:
		f.Says = d.String() + " stops the pods of " + was.name + "."
	case stays:
		f.Says, f.Detail = d.String()+" no longer has the members "+was.name+".", "Their data has to move to the others first."
	default:
		f.Says, f.Detail = d.String()+" is gone.", d.Deletion+" Helm and tools that prune delete it; plain kubectl apply leaves it running."
	}
	if !slices.ContainsFunc(c.report.Findings, func(other *Finding) bool { return other.Says == f.Says }) && c.before.runs(f.Sets) {
		f.Kind, f.Accepted, f.Place, f.Detail = Worse, c.accepts(setRemoved, was), c.before.formerPlace(was.Pos), strings.TrimSpace(f.Detail+goAhead(setRemoved))
		c.add(f)
	}
	return true
}
