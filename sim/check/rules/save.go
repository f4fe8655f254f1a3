package rules

import (
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
	"statefulsim/sim/internal/kubecmd"
)

// saving is what a server's profile says of the data that a piece of advice would empty.
type saving struct {
	members  software.Kind // how those who have it stand to each other
	uploads  bool          // it is only the newest, and the rest is in an object store
	resynced string        // when the others have given a member that begins empty all data, as a clause; "" if they do not
	notes    string        // how to save it and load it again, as sentences
	dump     string        // the script that writes it all to its standard output; "" if none is sure to work
}

func (s *subject) saving() saving {
	_, kind := s.Recognised(s.Set)
	is := saving{members: kind, uploads: s.buffers()}
	if s.Replicas > 2 && kind.Votes {
		is.resynced = s.text(fact.Resynced)
	}
	if with := s.text(fact.BackupWith); with != "" {
		is.notes = " With " + s.Program(s.Set).Called(MainContainer(s.Set).Image) + " that is " + with + "."
	}
	if note := s.text(fact.RestoreNote); note != "" {
		is.notes += " " + note
	}
	if s.unseen() == "" && !settingOf(s.Manifests, s.Set, fact.TLS) && s.listens(true) {
		is.dump = s.text(fact.Dump)
	}
	return is
}

// Save says how to keep the data that a running set would lose by the advice, and with which command; both are "" if it loses none.
func (t *Tip) Save() (how, command string) {
	switch {
	case !t.Empties, t.resynced != "" && t.Lasting() == "volumeClaimTemplates": // which says how
		return "", ""
	case t.uploads:
		return t.uploading(), ""
	case t.resynced != "":
		return "If the set is already running, its data is inside the containers, which a new template replaces. " +
			"First set updateStrategy.type to OnDelete. Then delete the pods one at a time, each only once " + t.resynced + ".", ""
	}
	how = "If the set is already running, save its data before you apply this: the new volume is empty. Load the data again afterwards." + t.notes
	if t.dump == "" {
		return how, ""
	}
	if t.Set.Replicas > 1 {
		how += " This saves the first pod's data:"
	}
	sub := &subject{Set: t.Set}
	partial := t.Set.Pod(0) + ".part" // a dump that fails must not pass for a whole one, nor replace one
	dump := kubecmd.Named(store.Pod, sub.space(), t.Set.Pod(0)).Exec(sub.among(), t.dump, partial).About(t.Set.Manifest)
	return how, dump.String() + " && " + cmdline.Line([]string{"mv", partial, t.dumpFile()})
}

// dumpFile is the file that the command of Save writes.
func (t *Tip) dumpFile() string { return t.Set.Pod(0) + ".dump" }
