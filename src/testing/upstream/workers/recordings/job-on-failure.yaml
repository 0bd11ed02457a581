# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/work#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - (0/1 Error 0 ContainersNotReady)
    - 1/1 Running 1 Ready
    - 0/1 Error 1 ContainersNotReady
    - (0/1 CrashLoopBackOff 1 ContainersNotReady)
    - (1/1 Running 2 Ready)
    - 1/1 Terminating 2 Ready
    - (0/1 Error 2 PodFailed)
    - 0/1 Error 2 PodFailed deleted
events:
  pod/work#1:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning BackOff: Back-off restarting failed container c in pod work#1_job-on-failure(ID)"
    - "Normal Killing: Stopping container c"
messages:
  pod/work#1:
    - c Error 1
    - c CrashLoopBackOff back-off 10s restarting failed container=c pod=work#1_job-on-failure(ID)
outputs:
  ask#1:
    - /1 BackoffLimitExceeded BackoffLimitExceeded
timers: {}
