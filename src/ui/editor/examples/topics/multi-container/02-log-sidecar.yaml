# Log sidecars: print what an app writes to files
#
# The container `shop` writes its logs to two files. Open the pod's logs. Each sidecar prints one
# file.

apiVersion: v1
kind: Pod
metadata:
  name: talkative
  labels:
    app: talkative
spec:
  volumes:
    - name: logs
      emptyDir: {}
  containers:
    - name: shop
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          touch /logs/orders.log /logs/errors.log
          n=0
          while true; do
            n=$((n + 1))
            echo "order $n is paid" >> /logs/orders.log
            [ $((n % 3)) = 0 ] && echo "order $n is late" >> /logs/errors.log
            sleep 5
          done
      volumeMounts:
        - name: logs
          mountPath: /logs
    - name: orders
      image: busybox:1.36
      command: ["tail", "-n", "+1", "-F", "/logs/orders.log"]
      volumeMounts:
        - name: logs
          mountPath: /logs
    - name: errors
      image: busybox:1.36
      command: ["tail", "-n", "+1", "-F", "/logs/errors.log"]
      volumeMounts:
        - name: logs
          mountPath: /logs
