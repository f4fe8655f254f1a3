title: Three nodes and nothing on them
for: 24h
served: true
