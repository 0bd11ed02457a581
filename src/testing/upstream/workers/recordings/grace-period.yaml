# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/ignores:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - (1/1 Running 0 Ready)
    - 1/1 Terminating 0 Ready
    - (0/1 Error 0 PodFailed)
    - 0/1 Error 0 PodFailed deleted
  pod/traps:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - (1/1 Running 0 Ready)
    - 1/1 Terminating 0 Ready
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  pod/sleeps:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - (1/1 Running 0 Ready)
    - 1/1 Terminating 0 Ready
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  service/sleeps:
    - no endpoints
    - (ready sleeps)
    - serving terminating sleeps
    - no endpoints
events:
  pod/sleeps:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
  pod/traps:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
  pod/ignores:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
messages:
  pod/traps:
    - c Completed 0
  pod/sleeps:
    - c Completed 0
  pod/ignores:
    - c Error 137
outputs: {}
timers:
  a program that ignores SIGTERM is killed: 32
  a handler of 8 s ends: 10
  a preStop sleep of 15 s ends: 18
