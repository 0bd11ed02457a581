# minReadySeconds: a slower, safer rollout
#
# Change the image to `nginx:1.28`, apply and click Fast. A new pod must be ready for 15 s before an
# old one goes.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: patient
spec:
  replicas: 3
  minReadySeconds: 15
  selector:
    matchLabels:
      app: patient
  template:
    metadata:
      labels:
        app: patient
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
