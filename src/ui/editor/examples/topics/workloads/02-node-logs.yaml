# DaemonSet: read the logs of every node
#
# With its toleration, the agent also runs on masters. Its log lists the pods on its node.

apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: log-agent
spec:
  selector:
    matchLabels:
      app: log-agent
  template:
    metadata:
      labels:
        app: log-agent
    spec:
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
          effect: NoSchedule
      volumes:
        - name: logs
          hostPath:
            path: /var/log/pods
      containers:
        - name: agent
          image: busybox:1.36
          command: ["sh", "-c", "while true; do ls /logs; sleep 30; done"]
          volumeMounts:
            - name: logs
              mountPath: /logs
              readOnly: true
