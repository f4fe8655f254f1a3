package reference

// section is a group of rules in rules.yaml.
type section struct {
	Number, Name, Title string
	Note                string // where its sources are, unless in Kubernetes
	Rules               []rule
}

// rule has either tests or the reason why it is not modelled.
type rule struct {
	Number, Says, Source string
	Tests                []string
	NotModelled          string `yaml:"notModelled"`
}

// rules returns an entry for each section, whose parts are its rules.
func rules() (all []Entry) {
	for _, s := range read[[]section]("rules.yaml") {
		e := Entry{Kind: Rule, Name: s.Name, Aliases: []string{s.Number}, Text: []string{s.Number + ". " + s.Title + "."}}
		if s.Note != "" {
			e.Text[0] += " " + s.Note
		}
		for _, r := range s.Rules {
			e.Parts = append(e.Parts, Entry{Kind: Rule, Name: r.Number, Text: []string{r.Says}, Source: r.Source, Tests: r.Tests,
				NotModelled: r.NotModelled})
		}
		all = append(all, e)
	}
	return all
}
