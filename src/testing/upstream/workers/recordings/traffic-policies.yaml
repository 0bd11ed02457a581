# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  service/web:
    - (no endpoints)
    - (ready there)
    - ready here, ready there
    - (ready there, serving terminating here)
    - ready there
    - (serving terminating there)
    - no endpoints
  pod/here:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - (1/1 Terminating 0 Ready)
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  pod/there:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - (1/1 Terminating 0 Ready)
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  pod/client:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
events:
  pod/there:
    - "Normal Scheduled: Successfully assigned traffic-policies/there to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
  pod/here:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
  pod/client:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  pod/here:
    - c Completed 0
  pod/there:
    - c Completed 0
outputs:
  ask#1:
    - here
  ask#2:
    - "wget: download timed out"
  ask#3:
    - |-
      there
      exit 0
  ask#4:
    - exit 28
  ask#5:
    - |-
      there
      exit 0
  ask#6:
    - "wget: can't connect to remote host (IP): Connection refused"
timers: {}
