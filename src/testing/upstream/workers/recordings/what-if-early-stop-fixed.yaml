# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  service/web:
    - (no endpoints)
    - (unready web#1)
    - ready web#1
    - (ready web#1, unready web#2)
    - (ready web#1, ready web#2)
    - ready web#2, serving terminating web#1
    - ready web#2
    - (ready web#2, unready web#3)
    - (ready web#2, ready web#3)
    - ready web#3, serving terminating web#2
    - ready web#3
  pod/web#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - (0/1 Running 0 ContainersNotReady)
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
    - (0/1 Running 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - 1/1 Terminating 0 Ready
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  pod/web#3:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - (0/1 Running 0 ContainersNotReady)
    - 1/1 Running 0 Ready
events:
  pod/web#1:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
    - "Warning Unhealthy: Readiness probe failed: dial tcp IP:80: connect: connection refused"
  pod/client:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/web#2:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
  pod/web#3:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  pod/web#1:
    - c Completed 0
  pod/web#2:
    - c Completed 0
outputs:
  ask#1:
    - 0 failed
  ask#2:
    - ok
timers: {}
