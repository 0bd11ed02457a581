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
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
    - 1/1 Running 0
    - 1/1 Terminating 0
    - (0/1 Terminating 0 ContainersNotReady)
    - (0/1 ContainerStatusUnknown 0 ContainersNotReady)
    - 0/1 ContainerStatusUnknown 0 ContainersNotReady deleted
  service/web:
    - no endpoints
    - ready web#1
    - unready web#1
    - (unready terminating web#1)
    - ready web#2, unready terminating web#1
    - ready web#2
  pod/db-0#1:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
    - 1/1 Running 0
    - 1/1 Terminating 0
    - (0/1 Terminating 0 ContainersNotReady)
    - (0/1 Unknown 0 PodFailed)
    - 0/1 Unknown 0 PodFailed deleted
  pod/agent#1:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
    - 1/1 Running 0
    - 0/1 Unknown 0 ContainersNotReady
    - 1/1 Running 1 Ready
  pod/client:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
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
    - "Normal Scheduled: Successfully assigned power-loss/web#1 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning NodeNotReady: Node is not ready"
  pod/db-0#1:
    - "Normal Scheduled: Successfully assigned power-loss/db-0 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning NodeNotReady: Node is not ready"
  pod/agent#1:
    - "Normal Scheduled: Successfully assigned power-loss/agent#1 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning NodeNotReady: Node is not ready"
    - "Normal SandboxChanged: Pod sandbox changed, it will be killed and re-created."
  pod/client:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  node:
    - "Normal NodeNotReady: Node worker-2 status is now: NodeNotReady"
    - "Normal Starting: Starting kubelet."
    - "Warning InvalidDiskCapacity: invalid capacity 0 on image filesystem"
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
    - "Warning Rebooted: Node worker-2 has been rebooted, boot id: ID"
    - "Normal NodeHasSufficientMemory: Node worker-2 status is now: NodeHasSufficientMemory"
    - "Normal NodeHasNoDiskPressure: Node worker-2 status is now: NodeHasNoDiskPressure"
    - "Normal NodeHasSufficientPID: Node worker-2 status is now: NodeHasSufficientPID"
    - "Normal NodeReady: Node worker-2 status is now: NodeReady"
    - "Normal Starting:"
  pod/web#2:
    - "Normal Scheduled: Successfully assigned power-loss/web#2 to worker-1"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/db-0#2:
    - "Normal Scheduled: Successfully assigned power-loss/db-0 to worker-1"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  node:
    - KubeletReady kubelet is posting ready status
    - NodeStatusUnknown Kubelet stopped posting node status.
  pod/web#1:
    - "DeletionByTaintManager Taint manager: deleting due to NoExecute taint"
    - c ContainerStatusUnknown 137 The container could not be located when the pod was terminated
    - the first condition is DisruptionTarget
  pod/db-0#1:
    - "DeletionByTaintManager Taint manager: deleting due to NoExecute taint"
    - c Unknown 255
    - the first condition is DisruptionTarget
  pod/agent#1:
    - c Unknown 255
outputs:
  ask#1:
    - "wget: can't connect to remote host (IP): No route to host"
  ask#2:
    - "wget: can't connect to remote host (IP): No route to host"
  ask#3:
    - 'Error from server: Get "https://IP:10250/containerLogs/power-loss/db-0/c": dial tcp IP:10250: connect: no route to host'
  ask#4:
    - 0 0
timers:
  a dead worker's Node is Unknown: 47
  its pods are evicted: 347
  the toleration ends: 300
