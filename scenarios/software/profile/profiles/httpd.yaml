name: Apache httpd
recognise:
  images: [httpd]
  commands: [httpd, httpd-foreground, apache2-foreground]
images:
- {name: official, match: [library/httpd]}
config:
- {flags: long}
settings:
  port: {type: port, default: 80, is: "80"}
traits: {application: true, front: true}
modes:
- {name: files, shape: independent, what: "each serve their own files"}
probes: {quick: true, offers: [{path: /, port: "80"}]}
