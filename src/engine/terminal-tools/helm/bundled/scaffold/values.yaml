# The defaults of <CHARTNAME>, which templates read as .Values.
# Override them with --set KEY=VALUE or -f FILE.

# The number of pods, unless autoscaling is enabled.
replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # If empty, the tag is the appVersion in Chart.yaml.
  tag: ""

# Secrets with credentials for a private registry, such as [{name: registry}].
imagePullSecrets: []

# Objects are named RELEASE-CHART. These replace the chart's part, or the whole name.
nameOverride: ""
fullnameOverride: ""

# The identity of the pods.
serviceAccount:
  create: true
  # Whether the pods get a token for the API server.
  automount: true
  annotations: {}
  # If empty, a new account is named like the other objects.
  name: ""

podAnnotations: {}
podLabels: {}

# For the whole pod, such as {fsGroup: 2000}.
podSecurityContext: {}

# For the container, such as {allowPrivilegeEscalation: false}.
securityContext: {}

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  # Also the container's port, so the image must listen on it.
  port: 80

# Needs an Ingress controller.
ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  # Such as [{secretName: web-tls, hosts: [chart-example.local]}].
  tls: []

# Needs the Gateway API and a Gateway.
httpRoute:
  enabled: false
  annotations: {}
  parentRefs:
    - name: gateway
      sectionName: http
  hostnames:
    - chart-example.local
  # Each rule has matches and optional filters. Its backend is the chart's Service.
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /headers

# Such as {requests: {cpu: 100m}, limits: {memory: 128Mi}}.
resources: {}

# The kubelet restarts a container that fails this probe.
livenessProbe:
  httpGet:
    path: /
    port: http

# The Service sends no requests to a pod that fails this probe.
readinessProbe:
  httpGet:
    path: /
    port: http

# The targets are percentages of resources.requests, so set those too.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80
  # targetMemoryUtilizationPercentage: 80

# Such as [{name: cache, emptyDir: {}}] and [{name: cache, mountPath: /cache}].
volumes: []
volumeMounts: []

# Where the scheduler may place the pods.
nodeSelector: {}
tolerations: []
affinity: {}
