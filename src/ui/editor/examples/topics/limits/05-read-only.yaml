# readOnlyRootFilesystem: write only to volumes
#
# nginx needs two writable folders. Remove the `volumeMounts` section and apply. The new pod can't
# start.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: sealed
spec:
  replicas: 1
  selector:
    matchLabels:
      app: sealed
  template:
    metadata:
      labels:
        app: sealed
    spec:
      volumes:
        - name: cache
          emptyDir: {}
        - name: run
          emptyDir: {}
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: 80
          securityContext:
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: cache
              mountPath: /var/cache/nginx
            - name: run
              mountPath: /var/run
