# Mutating webhook: a sidecar for every pod
#
# The Deployment `shop` gets no pods until the webhook answers. Then each of its pods has a second
# container that the template lacks.
#
# Visitors per second: 0

apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: injector
webhooks:
  - name: injector.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    namespaceSelector:
      matchLabels:
        sidecar: enabled
    rules:
      - operations: [CREATE]
        apiGroups: [""]
        apiVersions: [v1]
        resources: [pods]
    clientConfig:
      service:
        namespace: default
        name: injector
        path: /mutating-pods-sidecar
---
apiVersion: v1
kind: Namespace
metadata:
  name: meshed
  labels:
    sidecar: enabled
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: meshed
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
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
---
apiVersion: v1
kind: Service
metadata:
  name: injector
spec:
  selector:
    app: injector
  ports:
    - port: 443
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: injector
spec:
  replicas: 1
  selector:
    matchLabels:
      app: injector
  template:
    metadata:
      labels:
        app: injector
    spec:
      volumes:
        - name: certs
          secret:
            secretName: injector
      containers:
        - name: webhook
          image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
          args:
            - webhook
            - --tls-cert-file=/certs/cert
            - --tls-private-key-file=/certs/key
            - --sidecar-image=registry.k8s.io/pause:3.10
          volumeMounts:
            - name: certs
              mountPath: /certs
---
# The API server calls webhooks only over TLS. This Job puts a certificate
# into a Secret, and its CA into the webhook configuration's caBundle.
apiVersion: batch/v1
kind: Job
metadata:
  name: certgen
spec:
  template:
    spec:
      serviceAccountName: certgen
      restartPolicy: OnFailure
      initContainers:
        - name: create
          image: registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9
          args:
            - create
            - --host=injector.default.svc
            - --namespace=default
            - --secret-name=injector
      containers:
        - name: patch
          image: registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9
          args:
            - patch
            - --webhook-name=injector
            - --patch-validating=false
            - --namespace=default
            - --secret-name=injector
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: certgen
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: certgen
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: ["", admissionregistration.k8s.io]
    resources: [secrets, mutatingwebhookconfigurations]
    resourceNames: [injector]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: certgen
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: certgen
subjects:
  - kind: ServiceAccount
    name: certgen
    namespace: default
