package files

// here keeps the files.
var here = NewTree()

// Memory returns the tree on which the functions of this package work.
func Memory() *Tree { return here }
