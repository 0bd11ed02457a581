# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/work#1:
    - (0/2 Pending 0)
    - (0/2 Init:0/1 0 ContainersNotReady)
    - (1/2 PodInitializing 0 ContainersNotReady)
    - 2/2 Running 0 Ready
    - (1/2 Completed 0 ContainersNotReady)
    - 0/2 Completed 0 PodCompleted
  pod/work#2:
    - (0/2 Pending 0)
    - (0/2 Init:0/1 0 ContainersNotReady)
    - (1/2 PodInitializing 0 ContainersNotReady)
    - 2/2 Running 0 Ready
    - (1/2 Completed 0 ContainersNotReady)
    - 0/2 Completed 0 PodCompleted
events:
  pod/work#1:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: side"
    - "Normal Started: Started container side"
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container side"
  pod/work#2:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: side"
    - "Normal Started: Started container side"
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container side"
messages:
  pod/work#1:
    - c Completed 0
    - side Completed 0
  pod/work#2:
    - c Completed 0
    - side Completed 0
outputs:
  ask#1:
    - 2/ CompletionsReached CompletionsReached
timers: {}
