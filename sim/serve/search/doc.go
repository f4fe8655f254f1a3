// Package search finds an operator's bugs without a check of its author's. It runs a workload undisturbed, and then again with disturbances that
// aim at the operator. The end of each step must be the same. docs/operator/README.md is its manual.
//
// Crashes, old caches and unseen changes follow Sieve (Sun et al., OSDI 2022), and changes drawn from the schema follow Acto (Gu et al., SOSP 2023).
// Unlike those, one run has many disturbances in a row, and only a run that goes wrong is taken apart.
package search
