package cmdline

// Apply is `apply -f FILE…`, `create -f FILE…` or `replace -f FILE…`.
type Apply struct {
	Verb      string // "apply", "create" or "replace"
	Namespace string // "" is the terminal's current one
	Files     []string
}

func (Apply) command() {}

var fileFlags = flags{"filename": value, "namespace": value}

// parseApply parses `apply`, `create` and `replace` with files.
func parseApply(verb string) func(args input) (Command, error) {
	return func(args input) (Command, error) {
		c, err := cutFlags(args, fileFlags)
		if err != nil {
			return nil, err
		}
		a := Apply{Verb: verb, Files: c.flags["filename"]}
		switch {
		case len(c.args) > 0:
			return nil, wrongf(verb+" -f FILE", "kubectl %s is simulated only with files", verb)
		case len(a.Files) == 0:
			return nil, wrongf(verb+" -f FILE", "must specify one of -f and -k")
		}
		a.Namespace, err = c.namespace()
		return a, err
	}
}
