//go:build !slim

package slim

// Build reports whether this is the slim program.
const Build = false
