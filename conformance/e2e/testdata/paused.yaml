title: The pods are unready until the spec writes the file that their probe looks for
for: 24h
served: true
steps:
  - {at: 0s, failProbe: {target: ss-0, probe: readiness}}
  - {at: 0s, failProbe: {target: ss-1, probe: readiness}}
