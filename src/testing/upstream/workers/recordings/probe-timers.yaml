# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/healthy:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 0/1 Running 0 ContainersNotReady
    - 1/1 Running 0 Ready
  pod/startup:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 0/1 Running 0 ContainersNotReady
    - 0/1 Running 1 ContainersNotReady
    - 0/1 Running 2 ContainersNotReady
  pod/liveness:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
    - 1/1 Running 1 Ready
    - 1/1 Running 2 Ready
    - 1/1 Running 3 Ready
    - 1/1 Running 4 Ready
  pod/delayed:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 0/1 Running 0 ContainersNotReady
    - 1/1 Running 0 Ready
events:
  pod/healthy:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/startup:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning Unhealthy: Startup probe failed: dial tcp IP:81: connect: connection refused"
    - "Normal Killing: Container c failed startup probe, will be restarted"
  pod/liveness:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning Unhealthy: Liveness probe failed: dial tcp IP:81: connect: connection refused"
    - "Normal Killing: Container c failed liveness probe, will be restarted"
  pod/delayed:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages: {}
outputs: {}
timers:
  ready behind a startup probe with a period of 60 s: 63
  killed by a startup probe of 3 × 20 s: 60
  killed by it again: 60
  killed by a liveness probe with a period of 30 s: 31
  ready with a delay of 5 s and a period of 20 s: 22
