# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/variable:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 0/1 CreateContainerConfigError 0 ContainersNotReady
    - 1/1 Running 0 Ready
  pod/volume:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
events:
  pod/volume:
    - 'Warning FailedMount: MountVolume.SetUp failed for volume "v" : configmap "late" not found'
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/variable:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - 'Warning Failed: Error: configmap "late" not found'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
messages:
  pod/variable:
    - c CreateContainerConfigError configmap "late" not found
outputs: {}
timers:
  the mount is retried: 33
