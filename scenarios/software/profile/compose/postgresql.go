package compose

import "strings"

var postgresPortFlag = portFlag("-p ", 5432)

func postgresDump(in struct {
	CanDump  bool
	PortFlag string
}) string {
	if !in.CanDump {
		return ""
	}
	return "pg_dumpall" + in.PortFlag + " -U ${POSTGRES_USER:-postgres}"
}

// patronictl gets the server's file. Without one, it reads the variables and the file that the image has prepared.
func patronictl(in struct{ Operands []string }) string {
	if len(in.Operands) == 0 {
		return "patronictl"
	}
	return "patronictl -c " + in.Operands[0]
}

func patroniLabel(in struct{ RoleLabelKey, LeaderLabelValue string }) string {
	if in.RoleLabelKey == "" {
		return ""
	}
	return in.RoleLabelKey + "=" + in.LeaderLabelValue
}

func patroniLabelNote(in struct {
	LabelFollowsVersion bool
	PrimaryLabel        string
}) string {
	if !in.LabelFollowsVersion {
		return ""
	}
	key, _, _ := strings.Cut(in.PrimaryLabel, "=")
	return key + ": master before Patroni 4"
}
