# ValidatingAdmissionPolicy: every image needs a tag
#
# The Deployment is accepted, but its pods are denied. Click the Deployment to see why. Then change
# `nginx` to `nginx:1.27` and apply again.

apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: image-tags
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: default
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
  validations:
    - expression: object.spec.containers.all(c, c.image.contains(':'))
      message: every image needs a tag
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: image-tags
spec:
  policyName: image-tags
  validationActions: [Deny]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: untagged
spec:
  replicas: 2
  selector:
    matchLabels:
      app: untagged
  template:
    metadata:
      labels:
        app: untagged
    spec:
      containers:
        - name: web
          image: nginx
