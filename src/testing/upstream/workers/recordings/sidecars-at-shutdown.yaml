# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/a:
    - (0/3 Pending 0)
    - (0/3 Init:0/2 0 ContainersNotReady)
    - (1/3 Init:1/2 0 ContainersNotReady)
    - (2/3 PodInitializing 0 ContainersNotReady)
    - (3/3 Running 0 Ready)
    - 3/3 Terminating 0 Ready
    - (0/3 Completed 0 PodCompleted)
    - 0/3 Completed 0 PodCompleted deleted
events:
  pod/a:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: first"
    - "Normal Started: Started container first"
    - "Normal Created: Created container: second"
    - "Normal Started: Started container second"
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container first"
    - "Normal Killing: Stopping container c"
    - "Normal Killing: Stopping container second"
messages:
  pod/a:
    - first Completed 0
    - second Completed 0
    - c Completed 0
outputs: {}
timers:
  three containers stop in turn: 23
