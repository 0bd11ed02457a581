# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/a:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - (0/1 Error 0 ContainersNotReady)
    - 1/1 Running 1 Ready
    - 0/1 Error 1 ContainersNotReady
    - (0/1 CrashLoopBackOff 1 ContainersNotReady)
    - 1/1 Running 2 Ready
    - 0/1 Error 2 ContainersNotReady
    - 0/1 CrashLoopBackOff 2 ContainersNotReady
    - 1/1 Running 3 Ready
    - 0/1 Error 3 ContainersNotReady
    - 0/1 CrashLoopBackOff 3 ContainersNotReady
    - 1/1 Running 4 Ready
    - 0/1 Error 4 ContainersNotReady
events:
  pod/a:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning BackOff: Back-off restarting failed container c in pod a_crash-loop(ID)"
messages:
  pod/a:
    - c Error 1
    - c CrashLoopBackOff back-off 10s restarting failed container=c pod=a_crash-loop(ID)
    - c CrashLoopBackOff back-off 20s restarting failed container=c pod=a_crash-loop(ID)
    - c CrashLoopBackOff back-off 40s restarting failed container=c pod=a_crash-loop(ID)
outputs:
  ask#1:
    - boom
  ask#2:
    - unable to retrieve container logs for containerd://ID
timers:
  the first restart: 1
  a back-off of 40 s: 44
