package surroundings

// starterPage is the template of Starter's output.
const starterPage = `# A first scenario for your manifests. Run it with "sim run FILE".
# After "sim schema > scenario.schema.json", an editor with YAML support can complete it.
# yaml-language-server: $schema=scenario.schema.json

title: {{with .Deleted}}The first pod of {{.Name}} is deleted, and comes back{{else}}{{(index .Sets 0).Name}} has no pods{{end}}
# why: What you want to find out about your cluster. Reports show it.

# Virtual time: a run of several minutes takes less than a second.
for: {{.Length}}

# The nodes that your pods need.
{{.Around.Text}}
# What is applied when the run begins. Paths are relative to this file.
manifests:
{{- range .Manifests}}
  - {{.}}
{{- end}}
{{- range .Around.Assumed}}{{if .Text}}
  # Your manifests refer to this {{.Kind}}, but do not contain it.
  - {{.Text}}
{{- end}}{{end}}
{{- with .Added}}
  # This Service routes the writer to the simulated database. Your cluster does not need it.
  - {{.}}
{{- end}}

{{if .Runs -}}
# What runs in the pods, judging by their images and commands, as in "sim check". The members of a database with a primary get the label
# role: primary or role: replica.
{{- range .Caveats}}
{{.}}
{{- end}}
runs:
{{- range .Runs}}
  {{.}}
{{- end}}
{{- else -}}
# What runs in the pods. By default a container starts to serve after some seconds, answers every request, and has no peers. For a
# database with a primary that accepts the writes, add a headless Service and use one of these lines. The pods then get the label
# role: primary or role: replica.
# runs:
#   {{(index .Sets 0).Name}}: raft          # they elect a primary, as with group replication or etcd
#   {{(index .Sets 0).Name}}: replicated    # an operator chooses the primary; replication is asynchronous by default
{{- end}}
{{- if or .Client .Writer}}

# The clients that use the Services.
clients:
{{- end}}
{{- with .Client}}
  - {name: reader, reads: {{$.Uses .}}}
{{- end}}
{{- with .Writer}}
  # sim reports every acknowledged write that is lost.{{if eq . $.ToAll}} This Service routes to all pods: a write fails if its pod takes none.{{end}}
  - {name: writer, writes: {{$.Uses .}}}
{{- else}}{{if and .Primary (not .Runs)}}
{{- if not .Client}}

# The clients that use the Services.
# clients:{{end}}
#  - {name: writer, writes: {{.Uses .Primary}}}    # needs raft or replicated under runs, which elect a primary
{{- end}}{{end}}
{{- if not (or .Client .Primary .Writer)}}

# There is no client, because no Service selects the pods.
{{- range .Unfilled}}
# The Service {{.}} has no selector, and whoever fills its Endpoints is not simulated. Leave the real one as it is.
{{- end}}
# To measure downtime and lost writes, add a Service under manifests that selects them, with role: primary if only that takes writes. Then:
# clients:
#   - {name: writer, writes: SERVICE, rate: 2, from: 1m}
{{- end}}

{{- with .Deleted}}

# What happens during the run.
steps:
  - name: delete
    when: '{{$.AllReady}}{{if $.Client}} && client.reader.acknowledged >= 10{{else if $.Writer}} && client.writer.acknowledged + client.writer.failed >= 10{{end}}'
    after: 5s
    kubectl: delete pod {{.Pod}}{{if ne .Namespace "default"}} -n {{.Namespace}}{{end}}
  # Other things to try: kill: {{.Pod}}
  #                      crash: the node of {{.Pod}}
  #                      partition: {from: zone zone-a, to: everything else}
  #                      kubectl: rollout restart statefulset/{{.Name}}
{{- end}}

# What should be true.
expect:
{{- range .Unmet}}
  # The simulated pods do not have this defect. Fix the manifests, then delete this entry.
  - name: {{.}}
    finally: 'false'
{{- end}}
{{- range .Sets}}
  - name: all pods of {{.Name}} are ready at the end
    finally: '{{.Fact}}.readyReplicas == {{.Replicas}}'
{{- end}}
{{- with .Deleted}}
  - name: the deleted pod was replaced
    finally: '!pod["{{.Pod}}"].terminating && pod["{{.Pod}}"].ready'
{{- end}}
{{- if .Client}}
  - name: the reader was served
    finally: client.reader.acknowledged > 0
{{- end}}
{{- if .Writer}}
  - name: the writer was served
    finally: client.writer.acknowledged > 0
  - name: no acknowledged write is lost
    finally: client.writer.lost == 0
{{- end}}
`
