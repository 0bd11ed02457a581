# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  node:
    - Ready=True
    - Ready=True repair:NoExecute
    - Ready=True
  pod/plain:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - (1/1 Running 0 Ready)
    - (1/1 Terminating 0 Ready)
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  pod/brief:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
    - (1/1 Terminating 0 Ready)
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  pod/stays:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
events:
  pod/plain:
    - "Normal Scheduled: Successfully assigned no-execute-taint/plain to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
  pod/brief:
    - "Normal Scheduled: Successfully assigned no-execute-taint/brief to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
  pod/stays:
    - "Normal Scheduled: Successfully assigned no-execute-taint/stays to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  node:
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
messages:
  node:
    - KubeletReady kubelet is posting ready status
  pod/plain:
    - "DeletionByTaintManager Taint manager: deleting due to NoExecute taint"
    - c Completed 0
    - the first condition is DisruptionTarget
  pod/brief:
    - "DeletionByTaintManager Taint manager: deleting due to NoExecute taint"
    - c Completed 0
    - the first condition is DisruptionTarget
outputs: {}
timers:
  a toleration of 15 s: 16
