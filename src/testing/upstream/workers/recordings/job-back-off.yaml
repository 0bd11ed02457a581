# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/work#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - (1/1 Running 0 Ready)
    - 0/1 Error 0 PodFailed
  pod/work#2:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - (1/1 Running 0 Ready)
    - 0/1 Error 0 PodFailed
  pod/work#3:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - (1/1 Running 0 Ready)
    - 0/1 Error 0 PodFailed
events:
  pod/work#1:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/work#2:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/work#3:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  pod/work#1:
    - c Error 1
  pod/work#2:
    - c Error 1
  pod/work#3:
    - c Error 1
outputs:
  ask#1:
    - /3 BackoffLimitExceeded BackoffLimitExceeded
timers:
  a Job's second retry: 18
