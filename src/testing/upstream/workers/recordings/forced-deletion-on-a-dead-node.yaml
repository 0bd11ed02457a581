# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  node:
    - Ready=True
    - (Ready=Unknown)
    - (Ready=Unknown unreachable:NoSchedule)
    - Ready=Unknown unreachable:NoExecute unreachable:NoSchedule
  pod/db-0#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - 1/1 Running 0
    - 1/1 Terminating 0
    - 1/1 Terminating 0 deleted
  pod/db-0#2:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
events:
  pod/db-0#1:
    - "Normal Scheduled: Successfully assigned forced-deletion-on-a-dead-node/db-0 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning NodeNotReady: Node is not ready"
  node:
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
    - "Normal NodeNotReady: Node worker-2 status is now: NodeNotReady"
  pod/db-0#2:
    - "Normal Scheduled: Successfully assigned forced-deletion-on-a-dead-node/db-0 to worker-1"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  node:
    - KubeletReady kubelet is posting ready status
    - NodeStatusUnknown Kubelet stopped posting node status.
outputs:
  ask#1:
    - worker-1
timers: {}
