package script

import (
	"strings"

	"statefulsim/scenarios/software/login"
	"statefulsim/sim/trace"
)

// installs reports whether the script may get programs that its image lacks.
func (p *Program) installs() bool {
	return p.once("installs", func() bool {
		s := p.env.script()
		return s.Runs("apk", "apt", "apt-get", "yum", "*dnf", "pip", "pip3", "python* pip", "curl", "wget", "ln -s*") ||
			s.HasVariable("PATH")
	})
}

// absent ends a command that its image does not have, and reports whether it did. Only Docker's official images are known: each has the tools of its own database,
// and no client of an object store. MariaDB's has had no programs with the names of MySQL since 11.0 (MariaDB/mariadb-docker: Dockerfile; mariadb.com/kb/en/mariadb-dump).
func (c *call) absent() bool {
	software := string(login.OfClient(c.name))
	if software == "" && !storeTools[c.name] || c.session.within != nil || c.p.container() == nil || !c.p.isPlain() {
		return false
	}
	own, self := c.own(), c.p.Self()
	missing := trace.NotInImage{Image: self.Image()}
	switch newName := strings.HasPrefix(c.name, "mariadb"); {
	case own.Name == "mariadb" && software == "mysql" && !newName && own.Major >= 11:
		missing.Instead = strings.TrimSuffix("mariadb-"+strings.TrimPrefix(c.name, "mysql"), "-")
	case own.Name == "mariadb" && software == "mysql", software != "" && own.Name == software && !newName:
		return false
	}
	if _, set := c.p.env.Vars("PATH"); set || c.p.installs() || c.p.mountOf("/usr/local/bin/"+c.name).Name != "" {
		return false
	}
	if software == "" { // scenarios often name the image of the database for one that is built on it
		c.p.assumes("the image " + self.Image() + " has no " + c.name + ". The real image is assumed to have it: otherwise the command is not found")
		return false
	}
	c.p.tellFact(trace.VerbFail, trace.ReasonError, c.name+": "+missing.Error(), trace.Failed{Err: missing, Program: c.name})
	c.done(stream{}, 127)
	return true
}

// assumes says once what the run takes for granted, and what makes the real command fail if it is not so.
func (p *Program) assumes(what string) {
	if p.env.Told != nil && !p.env.Told[what] {
		p.env.Told[what] = true
		p.tell(trace.VerbSkip, trace.ReasonAssumed, what)
	}
}
