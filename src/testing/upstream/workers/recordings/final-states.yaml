# Kubernetes v1.34.3, containerd://2.1.9+unknown
states:
  pod/oom:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
    - 0/1 OOMKilled 0 PodFailed
  pod/deadline:
    - (0/1 Pending 0)
    - 0/1 ContainerCreating 0 ContainersNotReady
    - 1/1 Running 0 Ready
    - (1/1 Running 0 PodFailed)
    - 0/1 Completed 0 PodFailed
  pod/init:
    - (0/1 Pending 0)
    - 0/1 Init:0/1 0 ContainersNotReady
    - 0/1 Init:Error 0 PodFailed
  pod/full:
    - (0/1 Pending 0)
    - (0/1 ContainerCreating 0 ContainersNotReady)
    - 1/1 Running 0 Ready
    - (0/1 ContainerCreating 1 PodFailed)
    - 0/1 ContainerStatusUnknown 1 PodFailed
  pod/rejected:
    - (0/1 Pending 0)
    - 0/1 NodeAffinity 0
events:
  pod/oom:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
  pod/deadline:
    - 'Normal Pulled: Container image "nginx:1.27" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - "Normal DeadlineExceeded: Pod was active on the node longer than the specified deadline"
    - "Normal Killing: Stopping container c"
  pod/rejected:
    - "Warning NodeAffinity: Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector"
  pod/init:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: init"
    - "Normal Started: Started container init"
  pod/full:
    - 'Normal Pulled: Container image "busybox:1.37" already present on machine'
    - "Normal Created: Created container: c"
    - "Normal Started: Started container c"
    - 'Warning Evicted: Usage of EmptyDir volume "v" exceeds the limit "1Mi".'
    - "Normal Killing: Stopping container c"
messages:
  pod/rejected:
    - "NodeAffinity Pod was rejected: Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector"
  pod/oom:
    - c OOMKilled 137
  pod/init:
    - init Error 3
  pod/deadline:
    - DeadlineExceeded Pod was active on the node longer than the specified deadline
    - c Completed 0
  pod/full:
    - Evicted Usage of EmptyDir volume "v" exceeds the limit "1Mi".
    - c ContainerStatusUnknown 137 The container could not be located when the pod was terminated
outputs: {}
timers:
  a deadline of 25 s: 25
