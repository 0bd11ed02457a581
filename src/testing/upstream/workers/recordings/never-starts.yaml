# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/no-config:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 0/1 CreateContainerConfigError 0 ContainersNotReady
    - (0/1 Terminating 0 ContainersNotReady)
    - (0/1 ContainerStatusUnknown 0 ContainersNotReady)
    - 0/1 ContainerStatusUnknown 0 ContainersNotReady deleted
  pod/no-volume:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - (0/1 Terminating 0 ContainersNotReady)
    - (0/1 ContainerStatusUnknown 0 ContainersNotReady)
    - 0/1 ContainerStatusUnknown 0 ContainersNotReady deleted
  pod/non-root:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 0/1 CreateContainerConfigError 0 ContainersNotReady
    - (0/1 Terminating 0 ContainersNotReady)
    - (0/1 ContainerStatusUnknown 0 ContainersNotReady)
    - 0/1 ContainerStatusUnknown 0 ContainersNotReady deleted
  pod/no-init:
    - (0/1 Pending 0)
    - (0/1 Init:0/1 0 ContainersNotReady)
    - 0/1 Init:ErrImageNeverPull 0 ContainersNotReady
    - (0/1 Terminating 0 ContainersNotReady)
    - (0/1 Init:ContainerStatusUnknown 0 ContainersNotReady)
    - 0/1 Init:ContainerStatusUnknown 0 ContainersNotReady deleted
  pod/no-image:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 0/1 ErrImagePull 0 ContainersNotReady
    - (0/1 ImagePullBackOff 0 ContainersNotReady)
    - (0/1 Terminating 0 ContainersNotReady)
    - (0/1 ContainerStatusUnknown 0 ContainersNotReady)
    - 0/1 ContainerStatusUnknown 0 ContainersNotReady deleted
events:
  pod/no-volume:
    - 'Warning FailedMount: MountVolume.SetUp failed for volume "v" : secret "absent" not found'
  pod/no-config:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - 'Warning Failed: Error: configmap "absent" not found'
  pod/non-root:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - 'Warning Failed: Error: container has runAsNonRoot and image will run as root (pod: "non-root_never-starts(ID)", container: c)'
  pod/no-init:
    - 'Warning ErrImageNeverPull: Container image "absent:1" is not present with pull policy of Never'
    - "Warning Failed: Error: ErrImageNeverPull"
  pod/no-image:
    - 'Normal Pulling: Pulling image "registry.invalid/app:1"'
    - 'Warning Failed: Failed to pull image "registry.invalid/app:1": failed to pull and unpack image "registry.invalid/app:1": failed to resolve image: failed to do request: Head "https://registry.invalid/v2/app/manifests/1": dial tcp: lookup registry.invalid on IP:53: read udp IP->IP:53: read: connection refused'
    - "Warning Failed: Error: ErrImagePull"
    - 'Normal BackOff: Back-off pulling image "registry.invalid/app:1"'
    - "Warning Failed: Error: ImagePullBackOff"
messages:
  pod/no-config:
    - c CreateContainerConfigError configmap "absent" not found
    - c ContainerStatusUnknown 137 The container could not be located when the pod was terminated
  pod/non-root:
    - 'c CreateContainerConfigError container has runAsNonRoot and image will run as root (pod: "non-root_never-starts(ID)", container: c)'
    - c ContainerStatusUnknown 137 The container could not be located when the pod was terminated
  pod/no-init:
    - init ErrImageNeverPull Container image "absent:1" is not present with pull policy of Never
    - init ContainerStatusUnknown 137 The container could not be located when the pod was terminated
  pod/no-image:
    - 'c ErrImagePull failed to pull and unpack image "registry.invalid/app:1": failed to resolve image: failed to do request: Head "https://registry.invalid/v2/app/manifests/1": dial tcp: lookup registry.invalid on IP:53: read udp IP->IP:53: read: connection refused'
    - 'c ImagePullBackOff Back-off pulling image "registry.invalid/app:1": ErrImagePull: failed to pull and unpack image "registry.invalid/app:1": failed to resolve image: failed to do request: Head "https://registry.invalid/v2/app/manifests/1": dial tcp: lookup registry.invalid on IP:53: read udp IP->IP:53: read: connection refused'
    - c ContainerStatusUnknown 137 The container could not be located when the pod was terminated
  pod/no-volume:
    - c ContainerStatusUnknown 137 The container could not be located when the pod was terminated
outputs:
  ask#1:
    - 'Error from server (BadRequest): container "c" in pod "no-config" is waiting to start: CreateContainerConfigError'
timers:
  the first ErrImagePull lasts: 13
