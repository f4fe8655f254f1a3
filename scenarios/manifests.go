package scenarios

import (
	"io"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/surroundings"
)

// Manifests that a user passes, and changes to them.
//
// To see their fields: go doc statefulsim/scenarios/objects.Given
type (
	Given     = objects.Given
	GivenFile = objects.GivenFile
	Amendment = objects.Amendment
	Refusal   = objects.Refusal
)

// Room is the size of the cluster that Around creates.
//
// To see its fields: go doc statefulsim/scenarios/surroundings.Room
type Room = surroundings.Room

// Functions for manifests without a scenario: what they need to run, and what can be derived from them.
var (
	Around       = surroundings.Around
	NoNodes      = surroundings.NoNodes
	FillSecrets  = surroundings.FillSecrets
	Requested    = surroundings.Requested
	NoMachineHas = surroundings.NoMachineHas
	PeerService  = lang.PeerService
	Gathers      = lang.Gathers
	AnswersEarly = lang.AnswersEarly
	AsksNothing  = lang.AsksNothing
	AsksEtcd     = lang.AsksEtcd
	Remote       = lang.Remote
)

// AssumedValue is the value of every key in an assumed Secret or ConfigMap.
const AssumedValue = surroundings.AssumedValue

// GiveManifests reads manifests from files, pipes, directories as "kubectl apply -f" does (with recursive, their subdirectories too), and
// stdin for "-".
func GiveManifests(names []string, recursive bool, stdin io.Reader) (*Given, error) {
	return objects.Read(names, recursive, stdin, embeddedNames())
}

// GiveManifestsWith is GiveManifests with another reader for the files that are found in directories.
func GiveManifestsWith(found objects.FileReader, names []string, recursive bool, stdin io.Reader) (*Given, error) {
	return objects.ReadWith(found, names, recursive, stdin, embeddedNames())
}
