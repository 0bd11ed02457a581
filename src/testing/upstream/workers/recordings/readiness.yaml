# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/web:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - (0/1 Running 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - 0/1 Running 0 ContainersNotReady
    - 1/1 Running 0 Ready
  service/web:
    - (no endpoints)
    - (unready web)
    - ready web
    - unready web
    - ready web
events:
  pod/web:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning Unhealthy: Readiness probe failed:"
messages: {}
outputs: {}
timers:
  unready at the third failure: 10
