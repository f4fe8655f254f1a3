name: GitLab
recognise:
  images: [gitlab-ce, gitlab-ee]
images:
- {name: official, match: [gitlab/gitlab-ce, gitlab/gitlab-ee]}
config:
- {flags: long}
- {files: [/etc/gitlab/gitlab.rb], format: ini, source: "https://docs.gitlab.com/omnibus/settings/configuration/"}
settings:
  port: {type: port, default: 80, is: "80"}
  dataDir: {default: /var/opt/gitlab, is: "image == 'official' ? '/var/opt/gitlab' : ''"}
traits: {application: true}
modes:
- {name: separate, shape: separate}
probes: {slow: true}
