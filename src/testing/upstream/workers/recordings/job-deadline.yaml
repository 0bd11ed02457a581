# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/work#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - (1/1 Terminating 0 Ready)
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
events:
  pod/work#1:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
messages:
  pod/work#1:
    - c Completed 0
outputs:
  ask#1:
    - /1 DeadlineExceeded DeadlineExceeded
timers:
  a deadline of 20 s: 19
