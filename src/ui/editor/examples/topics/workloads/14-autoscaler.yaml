# HorizontalPodAutoscaler: more pods for more traffic
#
# About 3 pods serve the 5 requests per second. Move the slider to 20, and about 10 do. At 50 the
# workers are full, and a cloud adds one. Five minutes after you press Stop, 1 pod is left.
#
# Visitors per second: 5

apiVersion: apps/v1
kind: Deployment
metadata:
  name: elastic
spec:
  replicas: 1
  selector:
    matchLabels:
      app: elastic
  template:
    metadata:
      labels:
        app: elastic
    spec:
      containers:
        # Computes for 100 ms for each request.
        - name: php
          image: registry.k8s.io/hpa-example
          ports:
            - containerPort: 80
          resources:
            requests:
              cpu: 500m
            limits:
              cpu: 600m
---
apiVersion: v1
kind: Service
metadata:
  name: elastic
spec:
  selector:
    app: elastic
  ports:
    - port: 80
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: elastic
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: elastic
  minReplicas: 1
  maxReplicas: 30
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          # In percent of the pods' requests.
          averageUtilization: 40
