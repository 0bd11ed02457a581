# The text of the page. Changing it replaces the pods.
message: Hello from Helm

replicaCount: 2

image:
  repository: nginx
  # If empty, the tag is the appVersion in Chart.yaml.
  tag: ""

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  port: 80

resources:
  requests:
    cpu: 50m
    memory: 32Mi
