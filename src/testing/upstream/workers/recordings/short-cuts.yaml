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
    - (Ready=Unknown)
    - (Ready=Unknown unreachable:NoSchedule)
    - Ready=Unknown unreachable:NoExecute unreachable:NoSchedule
    - (Ready=True unreachable:NoExecute unreachable:NoSchedule)
    - (Ready=True unreachable:NoExecute)
    - Ready=True
  pod/db-0#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - 1/1 Running 0
    - 1/1 Running 0 Ready
    - 1/1 Running 0
    - 1/1 Running 0 Ready
  service/db:
    - (no endpoints)
    - ready db-0
    - unready db-0
    - ready db-0
    - unready db-0
    - ready db-0
events:
  pod/db-0#1:
    - "Normal Scheduled: Successfully assigned short-cuts/db-0 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning NodeNotReady: Node is not ready"
  node:
    - "Normal NodeNotReady: Node worker-2 status is now: NodeNotReady"
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
    - "Normal NodeHasSufficientMemory: Node worker-2 status is now: NodeHasSufficientMemory"
    - "Normal NodeHasNoDiskPressure: Node worker-2 status is now: NodeHasNoDiskPressure"
    - "Normal NodeHasSufficientPID: Node worker-2 status is now: NodeHasSufficientPID"
    - "Normal NodeReady: Node worker-2 status is now: NodeReady"
messages:
  node:
    - KubeletReady kubelet is posting ready status
    - NodeStatusUnknown Kubelet stopped posting node status.
outputs: {}
timers:
  Ready after a cut of 90 s: 21
