package script

import (
	"slices"
	"strings"

	"statefulsim/sim/internal/workload"
)

// purges returns the transactions that a dump of MySQL adds to those that a server has executed. Without --set-gtid-purged it does so if the dumped server has GTIDs
// (dev.mysql.com/doc/refman/8.4/en/mysqldump.html, --set-gtid-purged; mysql: client/mysqldump.cc:process_set_gtid_purged).
func (c *call) purges(d *Dump) string {
	own := c.own()
	if c.name != "mysqldump" || own.Name != "mysql" || own.Major < 8 || c.p.filtersPurged() || slices.ContainsFunc(c.args, func(a string) bool {
		value, is := strings.CutPrefix(strings.ToUpper(a), "--SET-GTID-PURGED=")
		return is && (value == "OFF" || value == "COMMENTED")
	}) {
		return ""
	}
	return d.GTIDs
}

// filtersPurged reports whether the script takes that statement out of a dump.
func (p *Program) filtersPurged() bool {
	return p.once("filters", func() bool { return p.env.script().Reads("gtid_purged") })
}

// addsPurged reports whether the client has to add the transactions of a dump to those of the server. A script can remove the statement, or forget those of the server.
func (l *load) addsPurged(d *Dump) bool {
	resets := func() bool { return l.p.env.script().Sends("reset master", "reset binary logs") }
	return d.Purges != "" && l.name == "mysql" && !l.has("-f", "--force") &&
		!l.p.filtersPurged() && !l.p.once("resets", resets)
}

// purge does so before the first table, and ends the client if the server refuses it.
func (l *load) purge(d *Dump, then func()) {
	const off = ". A dump that is made with mysqldump --set-gtid-purged=OFF has no such statement"
	l.p.Request(l.ip, "query", workload.TakeCopy{}, answerTimeout, func(answer any, err error) {
		now, _ := answer.(workload.Copy)
		switch {
		case err == nil && now.Grouped: // ER_UPDATE_GTID_PURGED_WITH_GR
			l.fail(1, "ERROR 3911 (HY000): Cannot update GTID_PURGED with the Group Replication plugin running"+off)
		case err == nil && now.GTIDs == d.Purges:
			l.fail(1, "ERROR 3546 (HY000): @@GLOBAL.GTID_PURGED cannot be changed: the added gtid set must not overlap with @@GLOBAL.GTID_EXECUTED: the server has executed these transactions"+off)
		default:
			then()
		}
	})
}
