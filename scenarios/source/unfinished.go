package source

import "bytes"

// Unfinished is the first line of a scenario that is written while it happens. Its steps come last, and grow by one line at a time.
const Unfinished = "# An unfinished session of sim serve. A last line that does not end is ignored.\n"

// WholeSteps returns a scenario without the step that its writer died in, if it is Unfinished.
func WholeSteps(data []byte) []byte {
	if len(data) > ScenarioLimit(data) {
		return data // shortened, it could pass for a file within the limit
	}
	text := ToUTF8(data)
	if !bytes.HasPrefix(text, []byte(Unfinished)) {
		return data
	}
	text, _ = bytes.CutSuffix(text[:bytes.LastIndexByte(text, '\n')+1], []byte("\nsteps:\n"))
	return text
}
