apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: podsets.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: PodSet, plural: podsets}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              properties:
                replicas: {type: integer, minimum: 0, default: 1}
                image: {type: string, default: "nginx:1.27"}
---
apiVersion: example.com/v1
kind: PodSet
metadata:
  name: demo
spec:
  replicas: 2
