//go:build !linux && !js

package volume

// temporaryRoot returns the directory for temporary volumes: always "", the system's directory for temporary files.
func temporaryRoot() string { return "" }
