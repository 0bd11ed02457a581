# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  node:
    - Ready=True
  pod/web-worker-2#1:
    - (0/1 Pending 0)
    - 1/1 Running 0 Ready
    - (1/1 Terminating 0 Ready)
    - 1/1 Terminating 0 Ready deleted
  pod/web-worker-2#2:
    - (0/1 Pending 0)
    - 1/1 Running 0 Ready
    - (1/1 Terminating 0 Ready)
    - 1/1 Terminating 0 Ready deleted
  pod/web-worker-2#3:
    - (0/1 Pending 0)
    - 1/1 Running 0 Ready
    - (1/1 Terminating 0 Ready)
    - 1/1 Terminating 0 Ready deleted
events:
  pod/web-worker-2:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
    - 'Normal Pulled: Container image "nginx:1.28" already present on machine'
  node:
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
messages:
  node:
    - KubeletReady kubelet is posting ready status
outputs:
  ask#1:
    - nginx:1.28 Node
timers: {}
