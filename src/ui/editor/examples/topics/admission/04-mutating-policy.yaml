# MutatingAdmissionPolicy: add a sidecar to new pods
#
# The Deployment has one container, but each of its pods has two. The policy adds `clock`, which
# logs the time. Click a pod to read that container's log.

apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: add-clock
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
  reinvocationPolicy: Never
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: |
          [JSONPatch{
            op: "add",
            path: "/spec/containers/-",
            value: Object.spec.containers{
              name: "clock",
              image: "busybox:1.37",
              command: ["sh", "-c", "while true; do date; sleep 10; done"]
            }
          }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: add-clock
spec:
  policyName: add-clock
  matchResources:
    objectSelector:
      matchLabels:
        app: plain
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: plain
spec:
  replicas: 2
  selector:
    matchLabels:
      app: plain
  template:
    metadata:
      labels:
        app: plain
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: 80
