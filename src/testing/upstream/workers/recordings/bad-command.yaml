# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/a:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - (0/1 RunContainerError 0 ContainersNotReady)
    - (0/1 RunContainerError 1 ContainersNotReady)
    - 0/1 CrashLoopBackOff 1 ContainersNotReady
    - 0/1 RunContainerError 2 ContainersNotReady
    - 0/1 CrashLoopBackOff 2 ContainersNotReady
    - 0/1 RunContainerError 3 ContainersNotReady
events:
  pod/a:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - 'Warning Failed: Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: "nope": executable file not found in $PATH'
    - "Warning BackOff: Back-off restarting failed container c in pod a_bad-command(ID)"
messages:
  pod/a:
    - 'c RunContainerError failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: "nope": executable file not found in $PATH'
    - c CrashLoopBackOff back-off 10s restarting failed container=c pod=a_bad-command(ID)
    - c CrashLoopBackOff back-off 20s restarting failed container=c pod=a_bad-command(ID)
outputs: {}
timers: {}
