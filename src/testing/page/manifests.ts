/** Returns the manifest of a Deployment and a Service, both named `web`. */
export const web = (replicas: number, image: string): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: ${image}
          ports:
            - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 80
`

export const crashingPod = `apiVersion: v1
kind: Pod
metadata:
  name: crash
spec:
  containers:
    - name: main
      image: busybox:1.36
      command: [sh, -c, "echo cannot reach db:5432; sleep 1; exit 3"]
`

/** A CRD, and its custom resource `otto`, which has a finalizer. */
export const octopus = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: octopi.example.com
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Octopus, plural: octopi }
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns:
        - { name: Arms, type: integer, jsonPath: .spec.arms }
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                arms: { type: integer, default: 8 }
---
apiVersion: example.com/v1
kind: Octopus
metadata:
  name: otto
  finalizers: [example.com/feed]
spec: {}
`
