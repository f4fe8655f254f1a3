scenario: broken-rollout-wont-rollback
variant: bug
set:
  - runs.mysql=replicated
  - 'clients=[{name: checkout, writes: mysql-primary, from: 60s}]'
  - variants.bug.steps=[]
pagedAt: 5m
page:
  en: The database mysql has had only 2 of its 3 replicas for three minutes.
  zh: 数据库 mysql 的 3 个副本只有 2 个可用，已经持续三分钟。
title:
  en: A rollback left the broken pod in place
  zh: 回滚之后，坏掉的 Pod 还在
cause:
  en: >-
    Somebody rolled out an image that does not exist, and then rolled back. With OrderedReady, the StatefulSet waits
    for mysql-2 to be Ready before it replaces any pod, so mysql-2 kept the wrong image.
  zh: 有人发布了一个不存在的镜像，随后回滚。在 OrderedReady 策略下，StatefulSet 要等 mysql-2 就绪才会替换 Pod，所以 mysql-2 一直用着错误的镜像。
evidence:
  - {command: describe pod mysql-2, shows: 'mysql:8.4.99'}
  - {command: get statefulset mysql -o wide, shows: 'mysql:8.4'}
fix:
  - delete pod mysql-2
why:
  en: The template is already correct, so the new pod starts. A second rollback would bring the wrong image back.
  zh: 模板已经是对的，所以新 Pod 能正常启动。再回滚一次反而会换回错误的镜像。
