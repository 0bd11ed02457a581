# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  service/web:
    - (no endpoints)
    - ready here
  pod/here:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
  pod/client:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
events:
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
    - ok
  ask#2:
    - |-
      wget: bad address 'web'
      command terminated with exit code 1
  ask#3:
    - |-
      nslookup: write to 'IP': Connection refused
      ;; connection timed out; no servers could be reached

      command terminated with exit code 1
  ask#4:
    - ok
  ask#5:
    - ok
timers: {}
