// Package prose tests one rule: sim makes its text once, last, and never reads it again. The package has only tests.
//
// TestRewordedBuild builds sim twice, once with the words of its sentences written backwards. Both programs run the
// scenario library and check some manifests, and their JSON must differ only in the wording. Code that searches one of
// our sentences finds nothing in the reworded program, so its result differs. To fix such code, pass it a value, such
// as a field of trace.Event.Data. Code that these commands do not reach is not tested.
//
// A sentence is a string literal with a small English word, such as "the" or "is". These literals keep their wording:
//
//   - What code looks for: the argument of strings.Contains and its relatives, a pattern, a case, a key, or one side
//     of ==.
//   - Names: the value of a typed constant, and the name of a seeded choice.
//   - Kubernetes' messages, which code may search because a real cluster offers nothing else. They are made in
//     controller/. Other packages may quote three or more words of one.
//   - The keywords of sim's own languages, in the few places that verbatimPaths lists.
//   - A message or a topic that a scenario of the library quotes.
//   - The first word of a literal in sim/check/rules, which asSentence in sim/check still reads.
package prose
