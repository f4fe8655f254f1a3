# primary-crash: The primary crashes, and a replica takes over
#
# The scenario's faults as Chaos Mesh experiments. Times count from when a Workflow is applied. The names of nodes and zones,
# and the labels role=primary and role=replica, are those of the scenario: replace them by your own. The manifests and the
# expectations are not included.
# Neither are its clients: run your own load against the Services.

# Apply this when: set.mysql.readyReplicas == 3 && client.writer.acknowledged >= 20
---
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: primary-crash-crash
  namespace: default
spec:
  entry: story
  templates:
    - name: story
      templateType: Parallel
      children:
        - steps-from-crash
    - name: until-crash
      templateType: Suspend
      deadline: "3s"
    # crash, 3s after the start of this Workflow:
    #   {name: crash, when: "set.mysql.readyReplicas == 3 && client.writer.acknowledged >= 20", after: 3s, kill: the primary of mysql}
    - name: crash
      templateType: PodChaos
      deadline: "5s"
      podChaos:
        action: container-kill
        selector:
          namespaces:
            - default
          labelSelectors:
            app.kubernetes.io/name: mysql
            role: primary
        mode: all
        containerNames:
          - mysql
    - name: steps-from-crash
      templateType: Serial
      children:
        - until-crash
        - crash
