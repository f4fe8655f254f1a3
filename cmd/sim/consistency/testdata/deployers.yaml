# Each deployer installs the chart in the directory store, which has a PVC if the value durable is true.
deployers:
  application:
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: live, namespace: argocd}
    spec: &application
      project: default
      destination: {name: in-cluster, namespace: billing}
      source: {repoURL: "https://example.com/billing.git", path: store}
  set:
    apiVersion: argoproj.io/v1alpha1
    kind: ApplicationSet
    metadata: {name: stages, namespace: argocd}
    spec:
      goTemplate: true
      generators: [{list: {elements: [{stage: live}]}}]
      template: {metadata: {name: "{{ .stage }}"}, spec: *application}
  release:
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: live, namespace: billing}
    spec:
      interval: 5m
      chart: {spec: {chart: ./store, sourceRef: {kind: GitRepository, name: flux-system}}}

# Each way takes the PVC away, or may do so, with more fields in the deployer's spec and more files.
ways:
- {name: valuesObject, deployer: application, spec: {source: {helm: {valuesObject: {durable: false}}}}}
- {name: values, deployer: application, spec: {source: {helm: {values: "durable: false"}}}}
- {name: parameters, deployer: application, spec: {source: &override {helm: {parameters: [{name: durable, value: "false"}]}}}}
- {name: an override file, deployer: application, files: {store/.argocd-source.yaml: *override}}
- {name: its own override file, deployer: application, files: {store/.argocd-source-live.yaml: *override}}
- name: valueFiles
  deployer: application
  spec: {source: {helm: {valueFiles: [cheap.yaml]}}}
  files: {store/cheap.yaml: {durable: false}}
- {name: templatePatch, deployer: set, spec: {templatePatch: "spec: {source: {helm: {values: 'durable: false'}}}"}}
- name: a generator's template
  deployer: set
  spec: {generators: [{list: {elements: [{stage: live}], template: {metadata: {}, spec: {source: *override}}}}]}
- {name: values, deployer: release, spec: {values: {durable: false}}}
- name: valuesFiles that replace values.yaml
  deployer: release
  spec: {chart: {spec: {valuesFiles: [store/cheap.yaml]}}}
  files: {store/cheap.yaml: {tier: cheap}}
- name: valuesFrom
  deployer: release
  spec: {valuesFrom: [{kind: ConfigMap, name: cheap}]}
  files:
    deploy/cheap.yaml:
      {apiVersion: v1, kind: ConfigMap, metadata: {name: cheap, namespace: billing}, data: {values.yaml: "durable: false"}}
- name: postRenderers
  deployer: release
  spec:
    postRenderers:
    - kustomize:
        patches:
        - target: {kind: StatefulSet}
          patch: |
            - {op: remove, path: /spec/volumeClaimTemplates}
            - {op: add, path: /spec/template/spec/volumes, value: [{name: data0, emptyDir: {}}]}

# sim cannot know what these do.
unknownWays:
- {name: a plugin, deployer: application, spec: {source: {plugin: {name: strip-volumes}}}}
- {name: an unknown field, deployer: application, spec: {source: {helm: {laterValues: {durable: false}}}}}
- {name: an unknown field, deployer: release, spec: {laterValues: {durable: false}}}

# These keep the volume.
plainWays:
- {name: the chart's values, deployer: application}
- {name: the chart's values, deployer: set}
- {name: the chart's values, deployer: release}
