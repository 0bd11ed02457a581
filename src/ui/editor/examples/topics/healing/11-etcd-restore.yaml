# Back up and restore etcd
#
# Click `etcd` on a master, and press Back up. Delete the Deployment. Then press Restore, and it
# comes back with its pods.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: precious
spec:
  replicas: 2
  selector:
    matchLabels:
      app: precious
  template:
    metadata:
      labels:
        app: precious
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
