// Package web writes the simulator for the browser as a folder of static files. The folder works on any host, under any path, offline after the
// first visit, and from a disk.
//
// The files of parts are copied as they are. They are classic scripts and style sheets, because a page from a disk can neither import nor fetch.
// Each page gets its Content-Security-Policy here, after its <meta charset="utf-8">, so parts have none of their own. These files are made here:
//
//	simulator.js  parts/simulator.js, which documents its use, with the files of loader
//	first.js      var firstRun = {spec: {…}, run: {…}, databases: [{name, spec, runs, downtime, lostWrites}]}
//	              The spec of the first run, and the value that the call "run" gives for it. The databases are those that the front page compares.
//	library.js    var library = {topics: ["…"], picks: ["name"], scenarios: [{name, title, topic, why, software, words}], files: {"path": "text"}}
//	              Topics and scenarios are in learning order. A scenario is the file NAME.yaml, and manifests are under "manifests/".
//	s/NAME.html   the preview of a link to a scenario. Its picture is preview.png, a screenshot of the front page at 1200 × 630
//	              without the outcome, since it stands beside every scenario
//	report.js     the script of sim/view/report/html
//	report.css    its style sheet
//	sw.js         the service worker. It takes all files that work offline from offline-VERSION.pack
//	brotli.js     the decoder for browsers that cannot unpack the simulator themselves
//	simulator/    the simulator: see package wasm
//	licenses.txt  the licences of all that the site ships. Each file parts/*.LICENSE.txt goes in here
//
// parts/codemirror.js is a bundle that codemirror/build makes with npm. It is committed, so nothing else needs npm.
//
// Other pages, such as the course, join the site through Site.Add.
package web
