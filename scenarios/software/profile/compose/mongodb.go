package compose

import (
	"fmt"
	"strings"
)

var mongoPortFlag = portFlag("--port ", 27017)

func mongoLoginFlags(in struct {
	LogsIn           bool
	LoginUser, Login string
}) string {
	if !in.LogsIn {
		return ""
	}
	return fmt.Sprintf(`-u "$%s" -p "$%s" `, in.LoginUser, in.Login)
}

func mongoNamesLeft(in struct{ All roles }) string {
	return eachPod(in.All["left"], "name", `"%s"`, ", ")
}

func mongoMemberHosts(in struct {
	All  roles
	Port int64
}) string {
	return eachPod(in.All["members"], "host", `"%s:`+fmt.Sprint(in.Port)+`"`, ", ")
}

func mongoDump(in struct {
	CanDump  bool
	PortFlag string
}) string {
	if !in.CanDump {
		return ""
	}
	const login = "-u $MONGO_INITDB_ROOT_USERNAME -p $MONGO_INITDB_ROOT_PASSWORD --authenticationDatabase admin"
	return "mongodump" + in.PortFlag + " --archive ${MONGO_INITDB_ROOT_USERNAME:+" + login + "}"
}

func mongoModelOptions(in struct {
	AcknowledgesAlone, Arbiter, ListsAll bool
	Peers                                []string
	Replicas                             int
}) string {
	var options []string
	if in.AcknowledgesAlone {
		options = append(options, "writeConcern=1")
	}
	if in.Arbiter {
		options = append(options, fmt.Sprint("arbiters=", in.Replicas))
	} else if len(in.Peers) > 0 && !in.ListsAll {
		options = append(options, fmt.Sprint("members=", in.Replicas))
	}
	return strings.Join(options, ",")
}
