# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/a:
    - (0/2 Pending 0)
    - 0/2 Init:0/3 0 ContainersNotReady
    - 0/2 Init:1/3 0 ContainersNotReady
    - (0/2 Init:2/3 0 ContainersNotReady)
    - 1/2 Init:2/3 0 ContainersNotReady
    - (1/2 PodInitializing 0 ContainersNotReady)
    - 2/2 Running 0 Ready
events:
  pod/a:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: first"
    - "Normal Started: Started container first"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: side"
    - "Normal Started: Started container side"
    - "Normal Created: Created container: last"
    - "Normal Started: Started container last"
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  pod/a:
    - first Completed 0
    - last Completed 0
outputs: {}
timers:
  a sidecar's startup probe lets the next one start: 26
