# Pod anti-affinity: one pod per node
#
# There are four pods for three workers, so one stays Pending. Add a worker to make room.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: loner
spec:
  replicas: 4
  selector:
    matchLabels:
      app: loner
  template:
    metadata:
      labels:
        app: loner
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: loner
              topologyKey: kubernetes.io/hostname
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: 80
