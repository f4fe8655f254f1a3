// Package worker is the simulator as a page in a browser calls it: a name and JSON go in, JSON comes out. It is plain Go, so its tests need no
// browser. It reads no scenario from the disk.
//
// Calls are stateless: the page may end a worker and start another at any time. A spec names a run, and the worker only keeps the last few
// recordings so that it need not play them again. Undo is the page's list of earlier specs.
//
// # Answers
//
// Call returns one of these:
//
//	{"value": …}
//	{"error": {"what": "a sentence", "problems": [PROBLEM…], "bug": false, "details": ""}}
//
// If bug is true the simulator is at fault: details has the stack for a bug report, and the page must replace the worker.
//
// Times are microseconds of virtual time. Lists are never null. A tone is "good", "warn", "bad" or "plain". All texts are plain text, never HTML.
//
// # Types
//
// SPEC is a run. Only main is required:
//
//	{"files": {"primary-crash.yaml": "text", "manifests/mysql.yaml": "text"},  // what differs from the built-in library; paths are relative, with /
//	 "main": "primary-crash.yaml",     // a path in files or in the library; for the library, ".yaml" may be left out
//	 "variant": "cure",                // as in runs of open; "" means the first run of the file
//	 "set": ["for=90s"], "kubernetes": "1.34",
//	 "seed": "1",                      // answers have a string, which keeps all 64 bits; a number is accepted; the default is 1
//	 "commands": [{"at": 90001000, "line": "kill mysql-1", "cluster": "", "step": "{…}"}],
//	 "longer": 60000000}               // how much longer than its scenario the run is
//
// Commands come from fork. Their step is optional, but without it the worker has to play the run once more for each command.
//
// PROBLEM is a mistake or a warning. Lines count from 1. Columns and offsets count UTF-16 units from 0, as JavaScript does; an offset counts
// "\r\n" as one, as editors do:
//
//	{"file": "a.yaml", "what": "…", "cure": "…", "text": "as sim validate prints it",
//	 "start": {"line": 3, "column": 2, "offset": 41}, "end": {…},            // both null if the problem has no place in a file
//	 "fix": {"title": "Replace with steps", "start": {…}, "end": {…}, "text": "steps"}}  // null unless the cure is mechanical
//
// THING is something in the picture. Kind and name are "is" and "name" of a row of the film:
//
//	{"kind": "pod", "name": "mysql-0", "cluster": ""}
//
// The kinds are pod, stray, node, zone, volume (a claim), service, client, fault (a cut or slow link within a cluster), cluster, link (between
// clusters), data, statefulset and component. A line from a Service or client to a pod is {"kind": "link", "name": "mysql-0", "to": "mysql-1"},
// where each end is a pod, a node, "zone a" or "client writer". cluster is needed only in a scenario with several.
//
// SUMMARY is the outcome of a run:
//
//	{"seed": "1", "hash": "SHA-256 of the trace", "events": 7707, "length": 120000000,
//	 "runs": "3 Raft peers",                            // "" without a database
//	 "headline": "…", "tone": "good", "figures": [{"label": "…", "value": "…", "tone": "good"}],  // downtime, lost writes, intervention
//	 "word": "PASS", "aside": "…", "pass": true, "held": 7, "expectations": 7,
//	 "failovers": 1, "recovery": 2900000, "stuck": 0,   // the slowest failover that recovered, or 0; how many never did, which failovers leaves out
//	 "writes": true, "downtime": 2900000,               // whether a client writes; the longest outage, measured as in the figures
//	 "lostWrites": 0, "intervention": {"label": "…", "value": "…", "tone": "good"}}
//
// RUN is a run with its picture:
//
//	{"spec": SPEC, "page": {…},        // the spec with main, variant, seed and steps filled in; page is the argument of sim.show
//	 "summary": SUMMARY,
//	 "command": "sim run primary-crash --seed 1",
//	 "needsFile": false,               // the command is about the file that save gives, because the run is not as in the library
//	 "further": 60000000,              // what to add to longer for "run on"
//	 "steps": [{"name": "crash", "file": "a.yaml", "line": 12, "lastLine": 14, "at": 60000000, "own": false}]}
//
// A step that never began has at -1. Own steps are commands, and have no file.
//
// # Calls
//
//	version  {} → {"version", "commit", "modified", "go", "platform", "text", "kubernetes": ["1.34", …], "defaultKubernetes": "1.37"}
//	schema   {} → the JSON schema of scenarios
//	open     {"spec"} → {"main", "runs": [{"variant", "name", "title", "length", "kubernetes"}], "problems": [PROBLEM], "warnings": [PROBLEM],
//	                     "files": [{"path", "text", "library": true}],
//	                     "steps": [{"name", "file", "line", "lastLine", "at", "own"}]}
//	run      {"spec"} → RUN
//	summary  {"spec"} → SUMMARY
//	actions  {"spec", "at", "thing": THING} → {"title": "pod mysql-0", "actions": [{"line": "kill mysql-0", "says": "kill its process", "danger": false, "kills": true}],
//	                     "questions": [{"line": "describe pod/mysql-0", "says": "describe it"}]}
//	complete {"spec", "at", "line", "cluster"} → [{"line", "says"}]
//	fork     {"spec", "at", "line", "cluster", "steps"} → RUN and {"from", "parting", "differs": true, "dropped": 0, "before": SUMMARY, "refusal": "", "answer": []}
//	compare  {"first": SPEC, "second": SPEC} → {"page", "sentence", "summaries": [SUMMARY, SUMMARY], "parting", "differs"}
//	why      {"spec", "at", "thing": THING} → {"at", "intro", "fine", "findings": [FINDING], "notes": ["…"], "text": "as sim why prints it"}
//	cures    the same as why, after it has tried the cures, which takes a run for each
//	save     {"spec"} → {"name": "primary-crash-session.yaml", "text", "command", "seed", "hash"}
//	share    {"spec"} → {"spec", "rewritten"}: the same run without secrets, for a link
//	trace    {"spec"} → {"name", "text"}, as sim run --trace writes it
//	report   {"spec", "format": "html"} → {"name", "text"}; the formats are html, json, markdown and text
//
// open answers with a value even if the scenario has problems, and checks all its runs. Its files are those that the scenario reads, main first.
// library says that a file is as built in, so that a link can leave it out.
// The steps are those of the spec's variant; at is -1 unless the file gives the time.
//
// The lines of actions, questions and complete go to fork, with the same at and cluster. danger marks what can destroy data. If fork cannot parse
// the line, that is an error. Otherwise its answer is one of three:
//
//   - The new run. from is the instant of the command, and parting that of its first consequence, if the story differs. Commands after from are
//     dropped. before is the run that fork was given. The line "for 5m" makes the run longer, and so does a command at its end,
//     or one that has not had its effect by then (session.Settle). Clients that ran until nearly the scenario's end go on until the new one.
//     Commands with && between them follow each other. A changed or longer run has none of the scenario's expectations: only invariants judge it.
//   - Only {"refusal": "why"}, if the cluster refused the command. The spec stays as it was.
//   - Only {"answer": ["line", …]}, if the line is a question: describe, logs, events or why.
//
// why without at is about the end of the run, as sim why is. Without thing, or if that is not stuck, it is about everything. It may look a little
// ahead or back: the answer's at says when. fine is the sentence to show if there are no findings. FINDING is:
//
//	{"headline", "object": "Pod mysql-1", "cluster", "since", "rule", "source", "details": ["…"], "because", "links": ["…"],
//	 "chain": [{"at", "actor", "what"}], "inVain": ["a cure that did not help, and its outcome"],
//	 "cures": [{"line": "kubectl …", "note": "…", "cluster": "", "tried": true, "loses": false, "runs": true, "steps": [{"line", "step"}]}]}
//
// If runs is true, fork takes the cure's line, cluster and steps at the answer's at. The steps are what was tried, and count instead of the line,
// which may be a sentence such as "power on the machine".
//
// # sim check
//
// The page spreads the tasks of a check over several workers, and keeps their answers. Any worker can then go on from the order and the answers.
// ORDER has the files, as base64, and the flags of the command. A file that is found lies in a folder, with which its name begins:
//
//	{"files": [{"name": "k8s/db.yaml", "data": "…", "found": true}], "seed": "1", "zones": 0, "nodesPerZone": 0, "strict": false,
//	 "runs": ["db=raft"], "drills": [], "accept": []}
//
//	decode       {"name", "data"} → the text of one such file, whatever its encoding
//	checkDropped ORDER → the name of a file that is a scenario, or ""
//	copyDropped  ORDER → {"main", "text"}: a scenario that begins from the files if they are a snapshot or a dump; else main is ""
//	check        {"order", "answers": [[{"task", "found"}]], "detailed", "stop", "fix"} →
//	             {"tasks": [0], "step": 0, "order": null, "stage": "drills", "done", "known", "card": SHEET, "pending": ["kill"],
//	              "fix": SHEET, "fixed": [{"name", "data"}], "warnings": ["…"], "sets": [{"set", "process"}], "processes": ["raft"], "command"}
//	checkTask    {"order", "task"} → found
//	checkSave    the arguments of check and {"format": "markdown"} or "json" → {"name", "text"}
//	checkWatch   {"order", "drill", "target"} → {"spec": SPEC, "at"}
//
// The page gives each of the tasks to checkTask, appends what it found to answers[step], and calls check again, until there are no tasks. Steps
// after 0 check changed manifests for the fix, and their tasks take the order that check returned. SHEET is a suite.Sheet. It has no verdict and
// no advice while tasks of step 0 are open, unless stop is true.
//
// # The course
//
//	attempt  {"lesson": "canary", "text"} → {"problems": [PROBLEM], "warnings": [PROBLEM]}
//	solve    {"lesson", "text"} → {"solved", "runFailed", "headline": TEXT, "points": [{"name": TEXT, "holds", "why", "try": ["line"]}],
//	                     "drills": ["line"], "usual": {"says": TEXT, "reply": TEXT}, "replay": SPEC}
//
// text is the learner's file, which problems call solution.yaml. A TEXT is {"en", "zh"}. solve judges as sim learn --check does, and answers a text
// with mistakes with an error. runFailed says that its last run failed. usual is null unless the mistake is a usual one. replay is the run or the
// drill that failed, or else the first run; it is null if there is nothing to watch. Before each piece of work, solve reports a workshop.Stage.
//
// # Progress
//
// A call that plays a run reports {"at": 30000000, "length": 120000000} about twenty times. cures also reports {"done": 1, "of": 4}.
package worker
