# Eviction: a node runs out of memory
#
# Three pods share a worker with 8 GiB. As `guaranteed` grows into its request, the kubelet evicts
# `best-effort`, then `burstable`.

apiVersion: v1
kind: Pod
metadata:
  name: guaranteed
  labels:
    app: guaranteed
spec:
  containers:
    - name: steady
      image: polinux/stress
      command: ["stress", "--vm", "1", "--vm-bytes", "6850M", "--vm-hang", "0"]
      resources:
        limits:
          cpu: 500m
          memory: 6900Mi
    - name: growing
      image: vish/stress
      args: ["-mem-total", "700Mi", "-mem-alloc-size", "7Mi", "-mem-alloc-sleep", "1s"]
      resources:
        limits:
          cpu: 100m
          memory: 710Mi
---
apiVersion: v1
kind: Pod
metadata:
  name: burstable
spec:
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app: guaranteed
  containers:
    - name: stress
      image: polinux/stress
      command: ["stress", "--vm", "1", "--vm-bytes", "300M", "--vm-hang", "0"]
      resources:
        requests:
          memory: 100Mi
---
apiVersion: v1
kind: Pod
metadata:
  name: best-effort
spec:
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app: guaranteed
  containers:
    - name: stress
      image: polinux/stress
      command: ["stress", "--vm", "1", "--vm-bytes", "300M", "--vm-hang", "0"]
