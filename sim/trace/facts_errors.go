package trace

import (
	"cmp"
	"errors"
	"fmt"
)

// Failed is the data of an event with which a step, a command of a script or an instance of a database fails.
type Failed struct {
	Err     error
	Program string // the name of a script's command; else ""
	Brief   string // what is wrong, if the detail puts more before that, such as a level; else ""
}

// Err returns the error that an event reports, or nil if it has none as a value.
func (e *Event) Err() error {
	switch data := e.Data.(type) {
	case Failed:
		return data.Err
	case Request:
		return data.Err
	case Skipped:
		if data.Cause != 0 {
			return data.Cause.Says(data.Why)
		}
	}
	return nil
}

// The errors of scripts that have a cure of their own.
var (
	ErrReadOnly     = errors.New(ReadOnly)
	ErrForbidden    = errors.New(Forbidden)
	ErrNoScript     = errors.New(NoScript)
	ErrWrite        = errors.New("write error")                        // of a redirection
	ErrNoFile       = errors.New("the file of this option is missing") // from its Secret or ConfigMap
	ErrNoUser       = errors.New("the server runs without authentication")
	ErrAuthDatabase = errors.New("it looks for the user in the database that it names; add --authenticationDatabase=admin")
	ErrMemoryMedium = errors.New("its files in an emptyDir with the medium Memory count against its memory limit")
)

// Cause tells the errors of tools apart. Their words are the tools' own, and differ from one to the next; errors.Is finds the cause.
type Cause int

// The causes that have a cure of their own.
const (
	ToolTooOld       Cause = iota + 1 // for the server
	DumpTooNew                        // for the tool that reads it
	ColumnStatistics                  // mysqldump asks for a table that the server lacks
	TextDump                          // pg_restore is given SQL
	ArchiveDump                       // psql is given an archive
	Compressed                        // the tool does not decompress its input
	NotCompressed                     // the tool is told to decompress it
	TablesExist                       // the dump does not replace them
	Uncleaned                         // likewise, and pg_restore is not told to
	NothingInDump
	DatabaseInUse
	DatabaseExists
	NoDatabase      // of PostgreSQL
	UnnamedDatabase // the tool takes the name of the user
	UnconfirmedDrop
	LacksClean   // --if-exists without --clean
	ParallelDump // --jobs without a directory
	StreamedLog  // pg_basebackup is to write two streams to its output
	PartialOplog // --oplog for less than all databases
	BrokenPipe
	LoginFailed
)

func (c Cause) Error() string { return fmt.Sprintf("cause %d", int(c)) }

// Says returns an error of this cause in the words of a tool.
func (c Cause) Says(words string) error { return c.Wrap(errors.New(words)) }

// Wrap gives an error this cause.
func (c Cause) Wrap(err error) error { return caused{err, c} }

type caused struct {
	error
	cause Cause
}

func (c caused) Unwrap() []error { return []error{c.error, c.cause} }

// FileError is an error of a script with the name of its file.
type FileError struct {
	File string
	Err  error
}

func (f FileError) Error() string { return f.File + ": " + f.Err.Error() }
func (f FileError) Unwrap() error { return f.Err }

// NoDirectory is the error of a script that needs a directory which nobody has created.
type NoDirectory struct{ Path string }

func (NoDirectory) Error() string { return "no such directory" }

// Unreached is the error of a script that gets no connection to a host.
type Unreached struct {
	Host string
	Err  error
}

func (u Unreached) Error() string { return u.Err.Error() + ": " + u.Host }
func (u Unreached) Unwrap() error { return u.Err }

// ScratchFull is why the kubelet evicts a pod whose own files have outgrown a limit.
type ScratchFull struct {
	Says   string
	Volume string // the emptyDir; "" if it is the limit of a container
}

func (s ScratchFull) Error() string { return s.Says }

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

// Brief returns the detail of an event, or its short form if it reports an error that has one.
func (e *Event) Brief() string {
	failed, _ := e.Data.(Failed)
	return cmp.Or(failed.Brief, e.Detail)
}
