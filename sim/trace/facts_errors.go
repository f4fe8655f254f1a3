package trace

import "errors"

// Failed is the data of an event with which a step, a command of a script or an instance of a database fails.
type Failed struct {
	Err     error
	Program string // the command of a script; else ""
}

// Err returns the error that an event reports, or nil if it has none as a value.
func (e *Event) Err() error {
	switch data := e.Data.(type) {
	case Failed:
		return data.Err
	case Request:
		return data.Err
	}
	return nil
}

// The errors of scripts that have a cure of their own.
var (
	ErrNoScript     = errors.New(NoScript)
	ErrNoFile       = errors.New("the file of this option is missing") // from its Secret or ConfigMap
	ErrNoUser       = errors.New("the server runs without authentication")
	ErrAuthDatabase = errors.New("it looks for the user in the database that it names; add --authenticationDatabase=admin")
	ErrMemoryMedium = errors.New("its files in an emptyDir with the medium Memory count against its memory limit")
)

// NotInImage is the error of a command that the container's image lacks.
type NotInImage struct {
	Image   string
	Instead string // the name that the program has there; "" if it has none
}

func (n NotInImage) Error() string {
	says := "command not found: the image " + n.Image + " does not have it"
	if n.Instead != "" {
		says += "; there it is " + n.Instead
	}
	return says
}

// Barred is the error of a connection that NetworkPolicies drop.
type Barred struct {
	Says   string
	Labels string // a selector of the labels with which the client would be let in; "" if there are none
}

func (b Barred) Error() string { return b.Says }
