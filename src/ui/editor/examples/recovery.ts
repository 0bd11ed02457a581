import type { Example } from './example'
import { deployment, documents, NGINX } from './manifest-text'

const topic = 'Healing and failure'

export const recovery: readonly Example[] = [
  {
    id: 'finalizer',
    topic,
    title: 'Finalizers: a namespace stuck in Terminating',
    watch:
      'Delete the namespace `shop`. It stays Terminating. Click the namespace to see what holds it, and remove the finalizer of the ConfigMap.',
    yaml: `apiVersion: v1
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
`,
  },
  {
    id: 'etcd-restore',
    topic,
    title: 'Back up and restore etcd',
    watch:
      'Click `etcd` on a master, and press Back up. Delete the Deployment. Then press Restore, and it comes back with its pods.',
    yaml: documents(deployment({ name: 'precious', replicas: 2, containers: NGINX })),
  },
]
