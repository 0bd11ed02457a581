apiVersion: apps/v1
kind: DaemonSet
metadata: {name: flannel}
spec:
  selector: {matchLabels: {app: flannel}}
  template:
    metadata: {labels: {app: flannel}}
    spec:
      # These pods start before there is a pod network, on nodes that are NotReady.
      hostNetwork: true
      tolerations: [{operator: Exists}]
      serviceAccountName: flannel
      initContainers:
        - name: copy-plugin
          image: ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3
          command: [cp, /flannel, /opt/cni/bin/flannel]
          volumeMounts: [{name: plugins, mountPath: /opt/cni/bin}]
        # The node becomes Ready when this file exists.
        - name: copy-config
          image: ghcr.io/flannel-io/flannel:{{ .Chart.AppVersion }}
          command: [cp, /config/cni-conf.json, /etc/cni/net.d/10-flannel.conflist]
          volumeMounts: [{name: networks, mountPath: /etc/cni/net.d}, {name: config, mountPath: /config}]
      containers:
        - name: flanneld
          image: ghcr.io/flannel-io/flannel:{{ .Chart.AppVersion }}
          args: [--ip-masq, --kube-subnet-mgr]
          securityContext: {capabilities: {add: [NET_ADMIN, NET_RAW]}}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          volumeMounts: [{name: run, mountPath: /run/flannel}, {name: config, mountPath: /etc/kube-flannel}]
      volumes:
        - {name: plugins, hostPath: {path: /opt/cni/bin}}
        - {name: networks, hostPath: {path: /etc/cni/net.d}}
        - {name: run, hostPath: {path: /run/flannel}}
        - {name: config, configMap: {name: flannel}}
