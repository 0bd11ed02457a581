# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  node:
    - Ready=True
    - Ready=True unschedulable:NoSchedule
    - Ready=True
  pod/web#1:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - (1/1 Terminating 0 Ready)
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  pod/web#2:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
  pod/web#3:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
events:
  pod/web#1:
    - "Normal Scheduled: Successfully assigned drain-with-a-budget/web#1 to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
  pod/web#2:
    - "Normal Scheduled: Successfully assigned drain-with-a-budget/web#2 to worker-1"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  node:
    - "Normal NodeNotSchedulable: Node worker-2 status is now: NodeNotSchedulable"
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
    - "Normal NodeSchedulable: Node worker-2 status is now: NodeSchedulable"
  pod/web#3:
    - "Normal Scheduled: Successfully assigned drain-with-a-budget/web#3 to worker-1"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  node:
    - KubeletReady kubelet is posting ready status
  pod/web#1:
    - "EvictionByEvictionAPI Eviction API: evicting"
    - c Completed 0
    - the first condition is DisruptionTarget
outputs:
  ask#1:
    - 'error when evicting pods/"web#1" -n "drain-with-a-budget" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
timers: {}
