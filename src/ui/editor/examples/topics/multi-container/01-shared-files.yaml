# emptyDir: two containers share files
#
# One container writes the time to a page every 5 s. Click the Service and send a request to read
# it.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: clock
spec:
  replicas: 1
  selector:
    matchLabels:
      app: clock
  template:
    metadata:
      labels:
        app: clock
    spec:
      volumes:
        - name: pages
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
          volumeMounts:
            - name: pages
              mountPath: /usr/share/nginx/html
        - name: writer
          image: busybox:1.36
          command: ["sh", "-c", "while true; do date > /pages/index.html; sleep 5; done"]
          volumeMounts:
            - name: pages
              mountPath: /pages
---
apiVersion: v1
kind: Service
metadata:
  name: clock
spec:
  selector:
    app: clock
  ports:
    - port: 80
