# A kind of your own
#
# `kubectl get backups` shows the default for `keep`. Set `keep: 100`, and the API server refuses
# it. No backup runs, because no controller acts on the object.

apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backups.example.com
spec:
  group: example.com
  scope: Namespaced
  names:
    kind: Backup
    plural: backups
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns:
        - {name: Database, type: string, jsonPath: .spec.database}
        - {name: Keep, type: integer, jsonPath: .spec.keep}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [database]
              properties:
                database:
                  type: string
                keep:
                  description: How many copies to keep.
                  type: integer
                  maximum: 30
                  default: 7
---
apiVersion: example.com/v1
kind: Backup
metadata:
  name: nightly
spec:
  database: shop
