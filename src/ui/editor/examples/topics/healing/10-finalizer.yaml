# Finalizers: a namespace stuck in Terminating
#
# Delete the namespace `shop`. It stays Terminating. Click the namespace to see what holds it, and
# remove the finalizer of the ConfigMap.

apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders
  namespace: shop
  finalizers:
    # No controller removes this one.
    - example.com/archive
data:
  open: "12"
