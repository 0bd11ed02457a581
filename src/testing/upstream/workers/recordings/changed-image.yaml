# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/a:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - (1/1 Running 0 Ready)
    - 1/1 Running 1 Ready
    - 0/1 ErrImagePull 1 ContainersNotReady
    - 0/1 CrashLoopBackOff 1 ContainersNotReady
    - 0/1 ErrImagePull 1 ContainersNotReady
    - (0/1 ImagePullBackOff 1 ContainersNotReady)
    - (0/1 ErrImagePull 1 ContainersNotReady)
    - 1/1 Running 2 Ready
events:
  pod/a:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal Killing: Container c definition changed, will be restarted"
    - 'Normal Pulled: Container image "nginx:1.28" already present on machine'
    - 'Normal Pulling: Pulling image "registry.invalid/app:1"'
    - 'Warning Failed: Failed to pull image "registry.invalid/app:1": failed to pull and unpack image "registry.invalid/app:1": failed to resolve image: failed to do request: Head "https://registry.invalid/v2/app/manifests/1": dial tcp: lookup registry.invalid on IP:53: read udp IP->IP:53: read: connection refused'
    - "Warning Failed: Error: ErrImagePull"
    - "Warning BackOff: Back-off restarting failed container c in pod a_changed-image(ID)"
    - 'Normal BackOff: Back-off pulling image "registry.invalid/app:1"'
    - "Warning Failed: Error: ImagePullBackOff"
messages:
  pod/a:
    - 'c ErrImagePull failed to pull and unpack image "registry.invalid/app:1": failed to resolve image: failed to do request: Head "https://registry.invalid/v2/app/manifests/1": dial tcp: lookup registry.invalid on IP:53: read udp IP->IP:53: read: connection refused'
    - c CrashLoopBackOff back-off 10s restarting failed container=c pod=a_changed-image(ID)
    - 'c ImagePullBackOff Back-off pulling image "registry.invalid/app:1": ErrImagePull: failed to pull and unpack image "registry.invalid/app:1": failed to resolve image: failed to do request: Head "https://registry.invalid/v2/app/manifests/1": dial tcp: lookup registry.invalid on IP:53: read udp IP->IP:53: read: connection refused'
outputs:
  ask#1:
    - docker.io/library/nginx:1.28
timers: {}
