// Package recorded has only tests. They play faults on the models that were done to real servers, whose results are in testdata, and write
// both into the pages in docs/databases. docs/recorded.md has the method.
package recorded
