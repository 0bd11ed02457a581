# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  node:
    - Ready=True
  service/web:
    - (no endpoints)
    - ready here
    - (ready here, ready there)
    - (ready there, serving terminating here)
    - ready there
  pod/here:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - (1/1 Terminating 0 Ready)
    - (0/1 Completed 0 PodCompleted)
    - 0/1 Completed 0 PodCompleted deleted
  pod/client:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
  pod/there:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
events:
  node:
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
    - "Normal Starting:"
  pod/client:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/here:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Stopping container c"
  pod/there:
    - "Normal Scheduled: Successfully assigned stopped-kube-proxy/there to worker-2"
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  node:
    - KubeletReady kubelet is posting ready status
  pod/here:
    - c Completed 0
outputs:
  ask#1:
    - here
  ask#2:
    - "wget: download timed out"
  ask#3:
    - there
timers: {}
