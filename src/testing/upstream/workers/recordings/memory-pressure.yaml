# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  node:
    - Ready=True
    - Ready=True memory-pressure:NoSchedule
  pod/modest:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
  pod/greedy:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - (0/1 ContainerCreating 1 PodFailed)
    - 0/1 ContainerStatusUnknown 1 PodFailed
  pod/late:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
events:
  node:
    - "Normal Starting: Starting kubelet."
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
    - "Normal NodeHasSufficientMemory: Node worker-2 status is now: NodeHasSufficientMemory"
    - "Normal NodeHasNoDiskPressure: Node worker-2 status is now: NodeHasNoDiskPressure"
    - "Normal NodeHasSufficientPID: Node worker-2 status is now: NodeHasSufficientPID"
    - "Warning EvictionThresholdMet: Attempting to reclaim memory"
    - "Normal NodeHasInsufficientMemory: Node worker-2 status is now: NodeHasInsufficientMemory"
  pod/modest:
    - "Normal Scheduled: Successfully assigned memory-pressure/modest to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/greedy:
    - "Normal Scheduled: Successfully assigned memory-pressure/greedy to worker-2"
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning Evicted: The node was low on resource: memory. Threshold quantity: SIZE, available: SIZE. Container c was using SIZE, request is 0, has larger consumption of memory."
    - "Normal Killing: Stopping container c"
  pod/late:
    - "Warning Evicted: The node had condition: [MemoryPressure]."
messages:
  node:
    - KubeletReady kubelet is posting ready status
  pod/greedy:
    - "Evicted The node was low on resource: memory. Threshold quantity: SIZE, available: SIZE. Container c was using SIZE, request is 0, has larger consumption of memory."
    - "TerminationByKubelet The node was low on resource: memory. Threshold quantity: SIZE, available: SIZE. Container c was using SIZE, request is 0, has larger consumption of memory."
    - c ContainerStatusUnknown 137 The container could not be located when the pod was terminated
  pod/late:
    - "Evicted Pod was rejected: The node had condition: [MemoryPressure]."
outputs: {}
timers: {}
