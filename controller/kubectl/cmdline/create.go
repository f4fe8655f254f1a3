package cmdline

import "strings"

// CreateJob is `create job NAME --from=cronjob/NAME`.
type CreateJob struct {
	Namespace string // "" is the terminal's current one
	Name      string
	From      string // the CronJob
}

func (CreateJob) command() {}

var createFlags = fileFlags.and(flags{"from": value})

// parseCreate parses `create` with files, or `create job` with a CronJob.
func parseCreate(args input) (Command, error) {
	c, err := cutFlags(args, createFlags)
	if err != nil || len(c.args) == 0 || c.args[0] != "job" && c.args[0] != "jobs" {
		return parseApply("create")(args)
	}
	const usage = "create job NAME --from=cronjob/NAME"
	if len(c.args) != 2 || !objectName.MatchString(c.args[1]) || !c.has("from") {
		return nil, wrongf(usage+", or create -f FILE", "kubectl create job needs a name and the CronJob that it copies")
	}
	job := CreateJob{Name: c.args[1]}
	word, from, _ := strings.Cut(c.text("from"), "/")
	if kind, err := kindOf(word, nil); err != nil || kind != "CronJob" || !objectName.MatchString(from) {
		return nil, wrongf(usage, "from must be an existing cronjob")
	}
	job.From = from
	job.Namespace, err = c.namespace()
	return job, err
}
