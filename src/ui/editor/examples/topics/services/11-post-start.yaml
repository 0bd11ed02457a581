# postStart hook: prepare a container
#
# Click the Service and send requests. The hook wrote a page of its own for each pod.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: signed
spec:
  replicas: 2
  selector:
    matchLabels:
      app: signed
  template:
    metadata:
      labels:
        app: signed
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
          lifecycle:
            postStart:
              exec:
                command: ["sh", "-c", "echo Hello from $HOSTNAME > /usr/share/nginx/html/index.html"]
---
apiVersion: v1
kind: Service
metadata:
  name: signed
spec:
  selector:
    app: signed
  ports:
    - port: 80
