package script

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/login"
	"statefulsim/sim/trace"
)

// Accounts are the users to whom the manifests of a server give a password. Without any, the server is taken to let in everybody.
type Accounts struct {
	Protocol login.Protocol
	Users    []login.User
	Nobody   bool // the image is told to create no user
	Older    bool // the passwords are those of the first start, and the manifests have others by now
	Alone    bool // the image creates no other administrator
}

// refusedBy returns why the server at an address does not let the command in, or nil. It says what it has to assume.
func (c *call) refusedBy(ip string) error {
	software := login.OfClient(c.name)
	if c.p.env.Accounts == nil || software == "" || ip == c.home() || c.session.within != nil {
		return nil
	}
	server := c.p.env.Accounts(ip)
	if len(server.Users) == 0 && software == login.Mongo && server.Protocol == software {
		return c.refusedWithoutUsers(server)
	}
	if len(server.Users) == 0 || server.Protocol != software {
		return nil
	}
	told, sure := c.login(software), c.knowsLogin()
	at := slices.IndexFunc(server.Users, func(u login.User) bool { return u.Name == told.Name })
	right, decided := true, true
	if at >= 0 && server.Users[at].Password != "" {
		right, decided = c.p.env.Secrets.Compare(told.Password, server.Users[at].Password)
	}
	switch {
	case !sure && (told.Password == "" || c.open || c.vars["PGPASSWORD"].open || c.vars["MYSQL_PWD"].open):
		c.p.assumes(c.name + " is assumed to have the right user and password: they come from a file, or from values that the run does not know")
	case told.Password == "" && (at >= 0 || software != login.MySQL): // MySQL has a password for each user, or none
		return denied(software, told, errors.New("it is given no password, and the server has one"+c.passwordHint(software)))
	case !decided:
		c.p.tellOnce(trace.VerbSkip, trace.ReasonUndecided,
			c.name+" may have the wrong password: sim cannot compare it with the server's, which is masked")
	case !right && server.Older:
		return denied(software, told, errors.New("the data still has the password of its first start"))
	case !right:
		return denied(software, told, errors.New("its password is not the one in the manifests of the server"))
	case at >= 0 && software == login.Mongo && c.asksOtherDatabase():
		return denied(software, told, trace.ErrAuthDatabase)
	case at < 0 && sure && server.Alone && server.Users[0].Name != "" && (told.Name == "postgres" || told.Name == "root"):
		return denied(software, told, errors.New("the server has no such user; its image creates only "+server.Users[0].Name))
	case at < 0:
		c.p.assumes("the user " + cmp.Or(told.Name, "of "+c.name) + " is assumed to exist, with this password and enough rights: the variables of the server do not show that")
	}
	return nil
}

// refusedWithoutUsers is refusedBy for a MongoDB whose manifests show no user. A client that names one logs in even if the server does not ask for that, and the
// server has to find the user (mongodb/mongo src/mongo/db/auth/sasl_scram_server_conversation.cpp:_firstStep).
func (c *call) refusedWithoutUsers(server Accounts) error {
	switch name := c.login(login.Mongo).Name; {
	case name == "" || strings.HasPrefix(name, "-"): // an unknown value is missing before the next option
	case server.Nobody:
		return fmt.Errorf("(AuthenticationFailed) Authentication failed: %w, and has no user %s", trace.ErrNoUser, name)
	default:
		c.p.assumes("the user " + name + " is assumed to exist: the variables of the server create none, and MongoDB refuses an unknown user even without authentication")
	}
	return nil
}

// denied words a refusal as the tools do (postgres: src/interfaces/libpq/fe-auth.c, src/backend/libpq/auth.c; mysql: ER_ACCESS_DENIED_ERROR; mongo: error_codes.yml).
func denied(software login.Protocol, told login.User, why error) error {
	says := map[login.Protocol][2]string{
		login.Postgres: {"fe_sendauth: no password supplied", fmt.Sprintf("FATAL: password authentication failed for user %q", told.Name)},
		login.MySQL:    {"Access denied for user '" + told.Name + "' (using password: NO)", "Access denied for user '" + told.Name + "' (using password: YES)"},
		login.Mongo:    {"(Unauthorized) command requires authentication", "(AuthenticationFailed) Authentication failed"},
	}[software]
	return trace.LoginFailed.Wrap(fmt.Errorf("%s: %w", says[boolean(told.Password != "")], why))
}

func (c *call) passwordHint(software login.Protocol) string {
	if software == login.MySQL && c.has("-p", "--password") {
		return "; -p takes a password only if no blank is between them"
	}
	return "; " + software.Hint()
}

// login returns what the command is told. Clients of PostgreSQL and MySQL otherwise take the name of the process's user.
func (c *call) login(software login.Protocol) login.User {
	told := software.Sent(c.args, c.value)
	user, known := c.p.user()
	if isRoot := software == login.MySQL || software == login.Postgres && known && user == 0; told.Name == "" && isRoot {
		told.Name = "root"
	}
	return told
}

// asksOtherDatabase reports whether a tool of MongoDB looks for its user elsewhere than in admin (mongodb.com/docs/database-tools/mongodump, --authenticationDatabase).
func (c *call) asksOtherDatabase() bool {
	line := strings.ToLower(strings.Join(c.args, " "))
	name := c.mongoDatabase()
	return name != "" && name != "admin" && !strings.Contains(line, "authenticationdatabase") && !strings.Contains(line, "authsource")
}

// loginMount matches the places where clients look for files with their options.
var loginMount = lazy.Regexp(`pgpass\b|pg_service|\.cnf|^/etc/mysql|^/root\b`)

// hasOtherLogin reports whether a tool may get its password in a way that is not simulated: from a file with options,
// or from a script that sets variables.
func (p *Program) hasOtherLogin() bool {
	s := p.env.script()
	mounted := func(m corev1.VolumeMount) bool { return loginMount.MatchString(m.MountPath) }
	return slices.ContainsFunc(p.container().VolumeMounts, mounted) ||
		slices.ContainsFunc([]string{"*pgpass", "*pg_service.conf", "*.cnf"}, s.Touches) ||
		s.HasVariable("PGPASSFILE", "PGSERVICE", "PGSERVICEFILE", "PGSSLCERT") ||
		s.HasOption("--defaults-*", "--login-path", "--config", "--ssl-cert") ||
		s.Sends("sslcert", "passfile") || s.Runs("source", ".", "eval")
}

// knowsLogin reports whether the manifests show all that the command is told.
func (c *call) knowsLogin() bool {
	spec := c.p.container()
	if spec == nil || c.open && !c.p.isPlain() || c.p.env.Partial || (c.name == "mongodump" || isMySQLDump(c.name)) && len(c.in.data) > 0 { // these read a password from their input
		return false
	}
	for _, v := range c.vars {
		if v.open {
			return false
		}
	}
	return !c.p.once("other login", c.p.hasOtherLogin) && !(c.open && c.substitutes())
}

// substitutes reports whether the output of another command may be among the command's words or variables.
func (c *call) substitutes() (is bool) {
	if c.source == nil || c.argsOpen {
		return true
	}
	syntax.Walk(c.source, func(n syntax.Node) bool {
		_, found := n.(*syntax.CmdSubst)
		is = is || found
		return !is
	})
	return is
}
