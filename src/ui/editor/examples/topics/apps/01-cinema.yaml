# Microservices: a cinema with eight parts
#
# Open App. The calls are guessed from the configuration. Scale `db` to 0, and the visits fail.
# Without `traces` or `mailer`, they succeed.
#
# Visitors per second: 5

apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: cinema
spec:
  ingressClassName: nginx
  rules:
    - host: cinema.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web
                port:
                  number: 8080
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: web
data:
  BOOKINGS_URL: http://bookings:8080
  REVIEWS_URL: http://reviews:8080
  TRACING_URL: http://traces:8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: acme/cinema-web:1.0
          envFrom:
            - configMapRef:
                name: web
          ports:
            - containerPort: 8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: reviews
spec:
  replicas: 1
  selector:
    matchLabels:
      app: reviews
  template:
    metadata:
      labels:
        app: reviews
    spec:
      containers:
        - name: reviews
          image: acme/cinema-reviews:1.0
          ports:
            - containerPort: 8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: reviews
spec:
  selector:
    app: reviews
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: traces
spec:
  replicas: 1
  selector:
    matchLabels:
      app: traces
  template:
    metadata:
      labels:
        app: traces
    spec:
      containers:
        - name: traces
          image: acme/cinema-traces:1.0
          ports:
            - containerPort: 8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: traces
spec:
  selector:
    app: traces
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bookings
spec:
  replicas: 2
  selector:
    matchLabels:
      app: bookings
  template:
    metadata:
      labels:
        app: bookings
    spec:
      containers:
        - name: bookings
          image: acme/cinema-bookings:1.0
          env:
            - name: SEATS_ADDR
              value: seats:8080
            - name: REDIS_HOST
              value: queue
          ports:
            - containerPort: 8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: bookings
spec:
  selector:
    app: bookings
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: seats
spec:
  replicas: 1
  selector:
    matchLabels:
      app: seats
  template:
    metadata:
      labels:
        app: seats
    spec:
      containers:
        - name: seats
          image: acme/cinema-seats:1.0
          env:
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: db
                  key: url
          ports:
            - containerPort: 8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: seats
spec:
  selector:
    app: seats
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailer
spec:
  replicas: 1
  selector:
    matchLabels:
      app: mailer
  template:
    metadata:
      labels:
        app: mailer
    spec:
      containers:
        - name: mailer
          image: acme/cinema-mailer:1.0
          args: ["--queue=redis://queue:6379"]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: queue
spec:
  replicas: 1
  selector:
    matchLabels:
      app: queue
  template:
    metadata:
      labels:
        app: queue
    spec:
      containers:
        - name: queue
          image: redis:7
          ports:
            - containerPort: 6379
          readinessProbe:
            tcpSocket:
              port: 6379
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: queue
spec:
  selector:
    app: queue
  ports:
    - port: 6379
---
apiVersion: v1
kind: Secret
metadata:
  name: db
stringData:
  password: change-me
  url: postgres://postgres:change-me@db:5432/postgres
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: db
spec:
  replicas: 1
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
        - name: db
          image: postgres:17
          env:
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: db
                  key: password
          ports:
            - containerPort: 5432
          readinessProbe:
            tcpSocket:
              port: 5432
            periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  selector:
    app: db
  ports:
    - port: 5432
