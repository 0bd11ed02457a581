# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/web#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
  service/web:
    - (no endpoints)
    - ready web#1
    - ready web#1, unready web#2
    - (ready web#1, unready terminating web#2)
    - ready web#1
  pod/web#2:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 0/1 Running 0 ContainersNotReady
    - (0/1 Terminating 0 ContainersNotReady)
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
events:
  pod/web#1:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/web#2:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 404"
    - "Normal Killing: Stopping container c"
messages:
  pod/web#2:
    - c Completed 0
outputs:
  ask#1:
    - 'error: deployment "web" exceeded its progress deadline'
timers:
  a progress deadline of 30 s: 31
