apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mysqlclusters.db.example.com
spec:
  group: db.example.com
  names:
    kind: MysqlCluster
    singular: mysqlcluster
    plural: mysqlclusters
    shortNames: [my]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - {name: Size, jsonPath: .spec.size, type: integer}
        - {name: Ready, jsonPath: .status.ready, type: integer}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [size]
              properties:
                size: {description: The desired number of pods., type: integer, minimum: 1}
                annotations: {description: Those of the Service., type: object, additionalProperties: {type: string}}
            status:
              type: object
              properties:
                ready: {description: The number of pods that are Ready., type: integer}
