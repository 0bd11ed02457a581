# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  service/web:
    - (no endpoints)
    - unready web#1
    - ready web#1
    - ready web#1, unready web#2
    - (ready web#1, ready web#2)
    - ready web#2, serving terminating web#1
    - ready web#2
  pod/web#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 0/1 Running 0 ContainersNotReady
    - 1/1 Running 0 Ready
    - 1/1 Terminating 0 Ready
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  pod/client:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
  pod/web#2:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 0/1 Running 0 ContainersNotReady
    - 1/1 Running 0 Ready
events:
  pod/client:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/web#1:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning Unhealthy: Readiness probe failed: dial tcp IP:80: connect: connection refused"
    - "Normal Killing: Stopping container c"
  pod/web#2:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning Unhealthy: Readiness probe failed: dial tcp IP:80: connect: connection refused"
messages:
  pod/web#1:
    - c Completed 0
outputs:
  ask#1:
    - 0 failed
  ask#2:
    - ok
timers: {}
