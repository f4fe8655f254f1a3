name: nginx
recognise:
  images: [nginx, nginx-slim, nginx-unprivileged]
  commands: [nginx]
images:
- {name: official, match: [library/nginx]}
config:
- {flags: long}
settings:
  port: {type: port, default: 80, is: "80"}
traits: {application: true, front: true}
modes:
- {name: files, shape: independent, what: "each serve their own files"}
probes: {quick: true, offers: [{when: "has(container.ports) && container.ports.exists(p, p.containerPort == 80)", path: /, port: "80"}]}
