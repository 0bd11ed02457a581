# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  node:
    - Ready=True
  pod/bare:
    - (0/1 Pending 0)
    - 0/1 Init:0/1 0 ContainersNotReady
    - (0/1 PodInitializing 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - 0/1 Unknown 0 ContainersNotReady
    - 1/1 Running 1 Ready
  pod/once:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
    - 0/1 Unknown 0 PodFailed
events:
  pod/bare:
    - "Normal Scheduled: Successfully assigned quick-reboot/bare to worker-2"
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: init"
    - "Normal Started: Started container init"
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - 'Warning FailedMount: MountVolume.SetUp failed for volume "kube-api-access" : object "quick-reboot"/"kube-root-ca.crt" not registered'
    - "Normal SandboxChanged: Pod sandbox changed, it will be killed and re-created."
  pod/once:
    - "Normal Scheduled: Successfully assigned quick-reboot/once to worker-2"
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - 'Warning FailedMount: MountVolume.SetUp failed for volume "kube-api-access" : object "quick-reboot"/"kube-root-ca.crt" not registered'
  node:
    - "Normal Starting: Starting kubelet."
    - "Warning InvalidDiskCapacity: invalid capacity 0 on image filesystem"
    - 'Warning FailedNodeAllocatableEnforcement: Failed to update Node Allocatable Limits ["kubepods"]: openat2 /sys/fs/cgroup/kubepods/cpuset.cpus: no such file or directory'
    - "Normal NodeHasSufficientMemory: Node worker-2 status is now: NodeHasSufficientMemory"
    - "Normal NodeHasNoDiskPressure: Node worker-2 status is now: NodeHasNoDiskPressure"
    - "Normal NodeHasSufficientPID: Node worker-2 status is now: NodeHasSufficientPID"
    - "Warning Rebooted: Node worker-2 has been rebooted, boot id: ID"
    - "Normal Starting:"
messages:
  node:
    - KubeletReady kubelet is posting ready status
  pod/bare:
    - init Completed 0
    - c Unknown 255
  pod/once:
    - c Unknown 255
outputs:
  ask#1:
    - |-
      /disk/n:2
      /memory/n:1
  ask#2:
    - new
  ask#3:
    - "{} 1 255"
timers: {}
