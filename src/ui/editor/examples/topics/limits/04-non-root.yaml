# runAsNonRoot: an image that runs as root
#
# The kubelet refuses to start nginx as root. Change the image to `nginxinc/nginx-unprivileged:1.27`
# and apply.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: strict
spec:
  replicas: 1
  selector:
    matchLabels:
      app: strict
  template:
    metadata:
      labels:
        app: strict
    spec:
      securityContext:
        runAsNonRoot: true
      containers:
        - name: nginx
          image: nginx:1.27
