# check: lab request --from outside --url http://NAMESPACE.shop.test/ | grep -q teapots
# check: kubectl exec deploy/visitor -- sh -c 'wget -qO- -T 2 $SHOP_URL' | grep -q teapots
apiVersion: v1
kind: ConfigMap
metadata: { name: pages }
data: { index.html: We sell teapots. }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 2
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop, tier: front } }
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports: [{ name: web, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /index.html, port: web } }
          livenessProbe: { tcpSocket: { port: 80 } }
          volumeMounts: [{ name: pages, mountPath: /usr/share/nginx/html }]
      volumes: [{ name: pages, configMap: { name: pages } }]
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  selector: { app: shop, tier: front }
  ports: [{ name: http, port: 8080, targetPort: web }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  ingressClassName: nginx
  rules:
    - host: NAMESPACE.shop.test
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: { service: { name: shop, port: { number: 8080 } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: visitor }
spec:
  selector: { matchLabels: { app: visitor } }
  template:
    metadata: { labels: { app: visitor } }
    spec:
      containers:
        - name: loop
          image: busybox:1.36
          command: [sh, -c, 'while true; do wget -qO- -T 2 $SHOP_URL; sleep 20; done']
          env: [{ name: SHOP_URL, value: 'http://shop:8080' }]
