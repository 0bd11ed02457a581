# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  service/web:
    - (no endpoints)
    - (ready there)
    - ready here, ready there
  pod/here:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
  pod/there:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
  pod/client:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
events:
  pod/there:
    - "Normal Scheduled: Successfully assigned session-affinity/there to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/here:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/client:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages: {}
outputs:
  ask#1:
    - |-
      here
      there
  ask#2:
    - "1"
  ask#3:
    - |-
      here
      there
timers: {}
