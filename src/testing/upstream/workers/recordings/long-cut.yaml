# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  node:
    - Ready=True
    - (Ready=Unknown)
    - (Ready=Unknown unreachable:NoSchedule)
    - Ready=Unknown unreachable:NoExecute unreachable:NoSchedule
    - (Ready=True unreachable:NoExecute unreachable:NoSchedule)
    - (Ready=True unreachable:NoExecute)
    - Ready=True
  pod/web#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - 1/1 Running 0
    - 1/1 Terminating 0
    - (1/1 Terminating 0 Ready)
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  service/web:
    - (no endpoints)
    - ready web#1
    - unready web#1
    - (unready terminating web#1)
    - ready web#2, unready terminating web#1
    - (ready web#2, serving terminating web#1)
    - ready web#2
  pod/db-0#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - 1/1 Running 0
    - 1/1 Terminating 0
    - (1/1 Terminating 0 Ready)
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  pod/web#2:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
  pod/db-0#2:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
events:
  pod/web#1:
    - "Normal Scheduled: Successfully assigned long-cut/web#1 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning NodeNotReady: Node is not ready"
    - "Normal Killing: Stopping container c"
  pod/db-0#1:
    - "Normal Scheduled: Successfully assigned long-cut/db-0 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning NodeNotReady: Node is not ready"
    - "Normal Killing: Stopping container c"
  node:
    - "Normal NodeNotReady: Node worker-2 status is now: NodeNotReady"
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
    - "Normal NodeHasSufficientMemory: Node worker-2 status is now: NodeHasSufficientMemory"
    - "Normal NodeHasNoDiskPressure: Node worker-2 status is now: NodeHasNoDiskPressure"
    - "Normal NodeHasSufficientPID: Node worker-2 status is now: NodeHasSufficientPID"
    - "Normal NodeReady: Node worker-2 status is now: NodeReady"
  pod/web#2:
    - "Normal Scheduled: Successfully assigned long-cut/web#2 to worker-1"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/db-0#2:
    - "Normal Scheduled: Successfully assigned long-cut/db-0 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  node:
    - KubeletReady kubelet is posting ready status
    - NodeStatusUnknown Kubelet stopped posting node status.
  pod/web#1:
    - "DeletionByTaintManager Taint manager: deleting due to NoExecute taint"
    - c Completed 0
    - the first condition is DisruptionTarget
  pod/db-0#1:
    - "DeletionByTaintManager Taint manager: deleting due to NoExecute taint"
    - c Completed 0
    - the first condition is DisruptionTarget
outputs: {}
timers:
  pods are evicted: 346
  Ready after the repair: 14
