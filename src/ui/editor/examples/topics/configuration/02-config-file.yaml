# ConfigMap: a web page as a file
#
# Click the Service and send a request. The answer is the text in the ConfigMap.

apiVersion: v1
kind: ConfigMap
metadata:
  name: page
data:
  index.html: |
    Hello from a ConfigMap
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: site
spec:
  replicas: 2
  selector:
    matchLabels:
      app: site
  template:
    metadata:
      labels:
        app: site
    spec:
      volumes:
        - name: page
          configMap:
            name: page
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
            - name: page
              mountPath: /usr/share/nginx/html
---
apiVersion: v1
kind: Service
metadata:
  name: site
spec:
  selector:
    app: site
  ports:
    - port: 80
