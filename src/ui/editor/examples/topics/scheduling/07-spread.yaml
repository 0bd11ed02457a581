# Topology spread: even across zones
#
# Each zone gets two of the six pods. `maxSkew: 1` allows a difference of one at most.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: even
spec:
  replicas: 6
  selector:
    matchLabels:
      app: even
  template:
    metadata:
      labels:
        app: even
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app: even
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: 80
