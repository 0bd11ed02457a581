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
    - 'Normal ResizeCompleted: Pod resize completed: {"containers":[{"name":"c","resources":{"limits":{"memory":"128Mi"},"requests":{"cpu":"100m","memory":"32Mi"}}}]}'
    - "Normal Killing: Container c resize requires restart"
    - 'Normal ResizeCompleted: Pod resize completed: {"containers":[{"name":"c","resources":{"limits":{"memory":"128Mi"},"requests":{"cpu":"200m","memory":"32Mi"}}}]}'
messages: {}
outputs:
  ask#1:
    - "134217728"
  ask#2:
    - '{"cpu":"200m","memory":"32Mi"}'
timers: {}
