# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/a:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
events:
  pod/a:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages: {}
outputs:
  ask#1:
    - old new old
  ask#2:
    - new
  ask#3:
    - newer
timers:
  a new pod's file changes: 67
