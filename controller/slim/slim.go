// Package slim marks the parts that the first download of the browser leaves out. That program is built with the tag slim. When it reaches such a
// part it ends with Status, and the page repeats the call in the whole program. So the slim program gives the same answer or none.
//
// A part begins with these lines. Since Build is a constant, the linker drops the rest of the function, and all that only this function uses:
//
//	if slim.Build {
//		panic(slim.Leave())
//	}
package slim

import "os"

// Status is the exit status of a slim program that needs a part that it lacks.
const Status = 75

// Leave ends the program with Status. Unlike a panic or an error, no caller can turn that into an answer. It never returns: the panic around it only
// tells the compiler so.
func Leave() any {
	os.Exit(Status)
	return nil
}
