// Package recorded has only tests. They play faults on the models that were done to real servers, whose results are in testdata, and write
// both into docs/recorded.md.
package recorded
