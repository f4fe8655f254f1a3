package compose

func cassandraRepair(in struct{ All roles }) string {
	if len(in.All["member"]) == 0 {
		return ""
	}
	format := "repair %s"
	if len(in.All["apart"]) > 0 {
		format = "bring %s back into the ring, and repair it"
	}
	return eachPod(in.All["member"][:1], "name", format, "")
}
