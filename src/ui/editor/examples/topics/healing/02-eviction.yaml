# tolerationSeconds: leave a lost node sooner
#
# Power off a worker and click Fast. Its pods are replaced 10 s after the node turns NotReady, not
# after 5 min.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: nimble
spec:
  replicas: 3
  selector:
    matchLabels:
      app: nimble
  template:
    metadata:
      labels:
        app: nimble
    spec:
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: 80
