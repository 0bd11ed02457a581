# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/a:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - 1/1 Running 1 Ready
events:
  pod/a:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning Unhealthy: Liveness probe failed:"
    - "Normal Killing: Container c failed liveness probe, will be restarted"
messages: {}
outputs:
  ask#1:
    - |-
      /tmp:

      /v:
      kept
timers:
  killed at the third failure: 10
