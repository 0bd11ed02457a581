apiVersion: v1
kind: ConfigMap
metadata: {name: flannel}
data:
  cni-conf.json: |
    {"name": "pods", "cniVersion": "1.0.0", "plugins": [
      {"type": "flannel", "delegate": {"hairpinMode": true, "isDefaultGateway": true}},
      {"type": "portmap", "capabilities": {"portMappings": true}}]}
  net-conf.json: |
    {"Network": {{ quote .Values.podCidr }}, "Backend": {"Type": "vxlan"}}
