package compose

// opensearchLoginFlags are those of curl for the demo configuration, whose certificate is self-signed.
func opensearchLoginFlags(in struct{ AdminPassword string }) string {
	if in.AdminPassword == "" {
		return ""
	}
	return `-k -u "admin:$` + in.AdminPassword + `" `
}
