package script

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/software/login"
	"statefulsim/sim/trace"
)

// connects reports whether the command is a client of a database.
func (c *call) connects() bool { return databaseTools[c.name] || clients[c.name] || servers[c.name] }

// lacksOptionFile ends a client if one of its options names a file that the mounted Secret or ConfigMap does not have, and reports whether it did.
func (c *call) lacksOptionFile() bool {
	if !c.connects() && c.name != "restic" || c.session.within != nil {
		return false
	}
	for i, a := range c.args {
		option, file, joined := strings.Cut(a, "=")
		if !joined && i+1 < len(c.args) {
			file = c.args[i+1]
		}
		switch why := c.p.env.lacks(file); {
		case why == "" || !strings.HasPrefix(option, "-"):
		case c.open || c.doubts:
			c.p.tellOnce(trace.VerbSkip, trace.ReasonUndecided, c.name+" "+option+" names "+file+", and "+why+". It fails unless a part of the script that is not simulated changes that")
		default:
			c.failBy(1, fmt.Errorf("%s %s: %w: %s", option, file, trace.ErrNoFile, why))
			return true
		}
	}
	return false
}

var (
	// tlsSetting matches an option, or a parameter of a URI or a connection string, with its value.
	tlsSetting = lazy.Regexp(`(?i)(?:^(--?(?:(?:ssl|tls)[\w-]*|cacert|cert|key|ca-(?:cert|file|path)|client-(?:cert|key)))(?:$|=)|(?:^|[ ?&])((?:ssl|tls)\w*)=)([^ &]*)`)
	// tlsOff matches the values that turn it off.
	tlsOff       = lazy.Regexp(`(?i)^(disabled?|false|off|0)$`)
	tlsVariables = map[string][]string{"postgres": {"PGSSLMODE", "PGSSLROOTCERT", "PGSSLCERT"}, "etcdctl": {"ETCDCTL_CACERT", "ETCDCTL_CERT"},
		"vault": {"VAULT_CACERT", "VAULT_CLIENT_CERT"}, "consul": {"CONSUL_CACERT", "CONSUL_CLIENT_CERT"}}
)

// tellTLS names the settings for TLS without which a client runs here.
func (c *call) tellTLS() {
	if !c.connects() {
		return
	}
	var all []string
	for _, a := range c.args {
		for _, m := range tlsSetting.FindAllStringSubmatch(a, -1) {
			if !tlsOff.MatchString(m[3]) {
				all = append(all, m[1]+m[2])
			}
		}
	}
	for _, name := range slices.Concat(tlsVariables[c.name], tlsVariables[string(login.OfClient(c.name))]) {
		if value := c.value(name); value != "" && !tlsOff.MatchString(value) {
			all = append(all, name)
		}
	}
	if len(all) > 0 {
		c.p.tellOnce(trace.VerbSkip, trace.ReasonSkipped, "TLS is not simulated: "+c.name+" runs without "+words.And(all))
	}
}
