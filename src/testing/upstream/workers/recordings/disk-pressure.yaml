# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  node:
    - Ready=True
    - Ready=True disk-pressure:NoSchedule
    - Ready=True
  pod/web#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - (0/1 ContainerCreating 1 PodFailed)
    - 0/1 ContainerStatusUnknown 1 PodFailed
  pod/web#2:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#3:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#4:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#5:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#6:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#7:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#8:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#9:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#10:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#11:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#12:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#13:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#14:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#15:
    - (0/1 Pending 0)
    - 0/1 Evicted 0
  pod/web#16:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
events:
  pod/web#1:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#1 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Warning Evicted: The node was low on resource: ephemeral-storage. Threshold quantity: SIZE, available: SIZE. Container c was using SIZE, request is 0, has larger consumption of ephemeral-storage."
    - "Normal Killing: Stopping container c"
  node:
    - "Warning EvictionThresholdMet: Attempting to reclaim ephemeral-storage"
    - "Normal NodeHasDiskPressure: Node worker-2 status is now: NodeHasDiskPressure"
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
    - "Normal NodeHasNoDiskPressure: Node worker-2 status is now: NodeHasNoDiskPressure"
  pod/web#2:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#2 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#3:
    - "Warning Evicted: The node had condition: [DiskPressure]."
    - "Normal Scheduled: Successfully assigned disk-pressure/web#3 to worker-2"
  pod/web#4:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#4 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#5:
    - "Warning Evicted: The node had condition: [DiskPressure]."
    - "Normal Scheduled: Successfully assigned disk-pressure/web#5 to worker-2"
  pod/web#6:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#6 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#7:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#7 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#8:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#8 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#9:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#9 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#10:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#10 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#11:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#11 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#12:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#12 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#13:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#13 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#14:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#14 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#15:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#15 to worker-2"
    - "Warning Evicted: The node had condition: [DiskPressure]."
  pod/web#16:
    - "Normal Scheduled: Successfully assigned disk-pressure/web#16 to worker-1"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  node:
    - KubeletReady kubelet is posting ready status
  pod/web#1:
    - "Evicted The node was low on resource: ephemeral-storage. Threshold quantity: SIZE, available: SIZE. Container c was using SIZE, request is 0, has larger consumption of ephemeral-storage."
    - "TerminationByKubelet The node was low on resource: ephemeral-storage. Threshold quantity: SIZE, available: SIZE. Container c was using SIZE, request is 0, has larger consumption of ephemeral-storage."
    - c ContainerStatusUnknown 137 The container could not be located when the pod was terminated
  pod/web#2:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#3:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#4:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#5:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#6:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#7:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#8:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#9:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#10:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#11:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#12:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#13:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#14:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
  pod/web#15:
    - "Evicted Pod was rejected: The node had condition: [DiskPressure]."
outputs: {}
timers:
  disk pressure outlasts its cause: 298
