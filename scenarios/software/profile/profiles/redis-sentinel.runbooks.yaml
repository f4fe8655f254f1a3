# What the runbooks of Redis need to know of a Sentinel in the same pod.
settings:
  login: {is: "holder('requirepass')"}
  # The container and its client; '' in a set-up in which the commands have not run.
  reached:
    is: >-
      image != 'official' || tls || before('6.2') || isSet('requirepass') && login == '' || isSet('aclfile', 'user',
      'sentinel.notification-script', 'sentinel.client-reconfig-script') ? '' : execClient
  containerName: {is: string(container.name)}
