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
    - (Ready=False)
    - (Ready=False not-ready:NoSchedule)
    - Ready=False not-ready:NoExecute not-ready:NoSchedule
    - (Ready=True not-ready:NoExecute not-ready:NoSchedule)
    - (Ready=True not-ready:NoExecute)
    - Ready=True
  pod/db-0#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - 1/1 Running 0
    - 1/1 Running 0 Ready
  service/db:
    - (no endpoints)
    - ready db-0
    - unready db-0
    - ready db-0
  pod/client:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
events:
  pod/db-0#1:
    - "Normal Scheduled: Successfully assigned stopped-services/db-0 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning NodeNotReady: Node is not ready"
  pod/client:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  node:
    - "Normal NodeNotReady: Node worker-2 status is now: NodeNotReady"
    - "Normal Starting: Starting kubelet."
    - "Warning InvalidDiskCapacity: invalid capacity 0 on image filesystem"
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
    - "Normal NodeHasSufficientMemory: Node worker-2 status is now: NodeHasSufficientMemory"
    - "Normal NodeHasNoDiskPressure: Node worker-2 status is now: NodeHasNoDiskPressure"
    - "Normal NodeHasSufficientPID: Node worker-2 status is now: NodeHasSufficientPID"
    - "Normal NodeReady: Node worker-2 status is now: NodeReady"
    - 'Warning ContainerGCFailed: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory"'
messages:
  node:
    - KubeletReady kubelet is posting ready status
    - NodeStatusUnknown Kubelet stopped posting node status.
    - KubeletNotReady container runtime is down
outputs:
  ask#1:
    - ok
  ask#2:
    - 'Error from server: Get "https://IP:10250/containerLogs/stopped-services/db-0/c": dial tcp IP:10250: connect: connection refused'
  ask#3:
    - ok
timers:
  NotReady without a runtime: 28
  Ready after the runtime has returned: 8
