package rules

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/shell"
	"statefulsim/sim/check/software"
)

// unasked finds a probe that lacks the value of a variable, or whose pg_isready ends before it asks the server ("no attempt", exit code 3; measured with PostgreSQL 15).
func (s *subject) unasked(run command, c *corev1.Container) Spot {
	found := run.emptied(c)
	arguments, is := run.isReady(c)
	if !is || !strings.HasSuffix(run.field, "Probe") {
		return found
	}
	comes := cmp.Or(map[string]string{"livenessProbe": "The kubelet keeps restarting the server."}[run.field], unrun[run.field])
	user, understood := userIn(arguments)
	switch {
	case !understood && found.What != "":
		found.Why = staticOnly + " pg_isready then rejects its arguments and always fails. " + comes
	case understood && user == "" && c == MainContainer(s.Set) && s.nameless():
		found.Why = fmt.Sprintf("pg_isready then looks up the name of user %d, which does not exist in the image. It always fails unless the container runtime adds that user, as CRI-O does. %s", s.user(), comes)
		if found.What != "" {
			found.Why = staticOnly + " " + found.Why
		} else {
			found.What, found.YAML = fmt.Sprintf("the %s of %s gives pg_isready no user name", run.field, c.Name), "command: "+listOf(run.withUser(c))
		}
	default:
		return found
	}
	found.Path, found.Severity, found.Slight = ".exec.command", Must, false
	return found
}

// nameless reports whether the server runs as a user for whom libpq finds no name (postgres/postgres: src/interfaces/libpq/fe-auth.c, pg_fe_getauthname).
func (s *subject) nameless() bool {
	c := MainContainer(s.Set)
	return software.Nameless(c.Image, s.user()) && !s.OpenShift && !s.sets("PGUSER") && !s.sets("PGSERVICE") && !s.sets("LD_PRELOAD") &&
		!slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == "/etc/passwd" })
}

// isReady returns the arguments that pg_isready gets, if the command runs that alone.
func (run command) isReady(c *corev1.Container) (arguments []string, is bool) {
	for _, word := range run.words {
		arguments = append(arguments, reference.ReplaceAllStringFunc(word, func(text string) string {
			at := reference.FindStringSubmatch(text)
			if slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == at[2] && v.ValueFrom != nil }) {
				return at[1]
			}
			return text
		}))
	}
	if script, shells := shell.Invoked(arguments); shells {
		if strings.ContainsAny(strings.TrimSpace(script.Text), ";|&<>(`\\\n#") {
			return nil, false
		}
		arguments = strings.Fields(strings.TrimPrefix(script.Text, "exec "))
		for i := range arguments {
			arguments[i] = strings.Trim(arguments[i], `"'`)
		}
	}
	if len(arguments) == 0 || path.Base(arguments[0]) != "pg_isready" {
		return nil, false
	}
	return arguments[1:], true
}

// userIn returns the argument of pg_isready that names a user, and whether each option has its value and each value its option.
func userIn(arguments []string) (user string, understood bool) {
	for i := 0; i < len(arguments); i++ {
		option, value := arguments[i], ""
		switch {
		case !strings.HasPrefix(option, "-"):
			return "", false
		case slices.Contains([]string{"-U", "-d", "-h", "-p", "-t", "--username", "--dbname", "--host", "--port", "--timeout"}, option):
			if i++; i == len(arguments) {
				return "", false
			}
			value = arguments[i]
		case strings.HasPrefix(option, "--"):
			option, value, _ = strings.Cut(option, "=")
		case len(option) > 2:
			option, value = option[:2], option[2:]
		}
		if option == "-U" || strings.HasPrefix(option, "--u") || strings.Contains(value, "user=") || strings.Contains(value, "@") {
			user = value
		}
	}
	return user, true
}

// withUser is the command with the name of the superuser that the image creates.
func (run command) withUser(c *corev1.Container) []string {
	arguments, _ := run.isReady(c)
	user := "postgres"
	if len(c.EnvFrom) > 0 || slices.ContainsFunc(c.Env, func(v corev1.EnvVar) bool { return v.Name == "POSTGRES_USER" }) {
		user = `"${POSTGRES_USER:-postgres}"`
	}
	if script, shells := shell.Invoked(run.words); shells {
		return []string{run.words[0], "-c", strings.TrimSpace(script.Text) + " -U " + user}
	}
	for i, word := range arguments {
		if word == "" || strings.Contains(word, " ") {
			arguments[i] = `"` + word + `"`
		}
	}
	return []string{"sh", "-c", strings.Join(slices.Concat([]string{"pg_isready"}, arguments, []string{"-U", user}), " ")}
}
