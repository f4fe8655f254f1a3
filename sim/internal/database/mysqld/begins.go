package mysqld

import "statefulsim/scenarios/lang"

var beginners = map[string]string{
	lang.BeginsPerson:     "only a person",
	lang.BeginsFirst:      "one fixed member, at every start",
	lang.BeginsFirstAlone: "one fixed member, if no other answers",
	lang.BeginsAlone:      "any member that finds no other in DNS",
	lang.BeginsLast:       "the member with safe_to_bootstrap: 1",
	lang.BeginsOperator:   "the operator",
}

// Beginner says who begins a cluster, and how that is known. option is the value of the option begins, or "".
func Beginner(begins, option string) string {
	if option == "" {
		return beginners[begins] + " (begins: " + begins + ", inferred from the manifest)"
	}
	return beginners[begins] + " (begins: " + begins + ")"
}
