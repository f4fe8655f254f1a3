# What the runbooks of Redis need to know of a Sentinel in the same pod.
settings:
  login: {is: "holder('requirepass')"}
  reached: # the container and its client; '' in a set-up in which the commands have not run
    is: >-
      image != 'official' || tls || before('6.2') || isSet('requirepass') && login == '' ||
      isSet('aclfile', 'user', 'sentinel.notification-script', 'sentinel.client-reconfig-script') ? '' :
      '-c ' + container.name + ' -- ' + (login == '' ? '' : "sh -c 'REDISCLI_AUTH=\"$" + login + "\" exec \"$@\"' - ") +
      (imageName.contains('valkey') ? 'valkey-cli' : 'redis-cli') + ' -e -p ' + string(port)
  containerName: {is: string(container.name)}
