# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/long:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - (1/1 Running 0 Ready)
    - 1/1 Terminating 0 Ready
    - (0/1 Error 0 PodFailed)
    - 0/1 Error 0 PodFailed deleted
  pod/post-start:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 0/1 PostStartHookError 0 ContainersNotReady
    - (0/1 PostStartHookError 1 ContainersNotReady)
    - 0/1 CrashLoopBackOff 1 ContainersNotReady
events:
  pod/long:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
    - "Warning FailedPreStopHook: PreStopHook failed"
  pod/post-start:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning FailedPostStartHook: PostStartHook failed"
    - "Normal Killing: FailedPostStartHook"
    - "Warning BackOff: Back-off restarting failed container c in pod post-start_hooks(ID)"
messages:
  pod/long:
    - c Error 137
  pod/post-start:
    - "c PostStartHookError Exec lifecycle hook ([sh -c sleep 8; echo no; exit 1]) for Container \"c\" in Pod \"post-start_hooks(ID)\" failed - error: command 'sh -c sleep 8; echo no; exit 1' exited with 1: , message: \"no\\n\""
    - c CrashLoopBackOff back-off 10s restarting failed container=c pod=post-start_hooks(ID)
outputs: {}
timers:
  killed after a hook that outlasts 15 s: 19
