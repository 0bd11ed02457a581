# A dead webhook blocks new pods
#
# No pod serves the webhook's Service, so `blocked` gets no pods. Click the Deployment to see why.
# Then change `Fail` to `Ignore` and apply again.

apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: checker
webhooks:
  - name: checker.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    namespaceSelector:
      matchLabels:
        checks: enabled
    rules:
      - operations: [CREATE]
        apiGroups: [""]
        apiVersions: [v1]
        resources: [pods]
    clientConfig:
      service:
        namespace: default
        name: checker
        path: /pods
---
apiVersion: v1
kind: Service
metadata:
  name: checker
spec:
  selector:
    app: checker
  ports:
    - port: 443
---
apiVersion: v1
kind: Namespace
metadata:
  name: guarded
  labels:
    checks: enabled
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: blocked
  namespace: guarded
spec:
  replicas: 2
  selector:
    matchLabels:
      app: blocked
  template:
    metadata:
      labels:
        app: blocked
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
