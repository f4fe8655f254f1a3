package velero

import (
	"errors"
	"fmt"
)

var (
	errExists = errors.New("backup already exists in object storage")
	errGone   = errors.New("the VolumeSnapshot was deleted")

	errClaimGone = errors.New("the claim was deleted")
)

func errNoLocation(name string) error {
	return fmt.Errorf("backupstoragelocations.velero.io %q not found", name)
}

// said is an error in the words of Velero or of a snapshot.
type said string

func (s said) Error() string { return string(s) }
