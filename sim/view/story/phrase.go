package story

import (
	"fmt"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

// Phrase formats a phrase in both languages. An argument may itself be a lang.Text.
func Phrase(english, chinese string, args ...any) lang.Text {
	both := lang.Text{"en": english, "zh": chinese}
	for language, format := range both {
		own := make([]any, len(args))
		for i, arg := range args {
			own[i] = arg
			if phrase, isText := arg.(lang.Text); isText {
				own[i] = phrase.In(language)
			}
		}
		both[language] = words.Printable(fmt.Sprintf(format, own...))
	}
	return both
}
