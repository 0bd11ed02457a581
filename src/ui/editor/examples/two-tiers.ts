import type { Example } from './example'
import { deployment, documents, service } from './manifest-text'

const BRIEF_TOLERATION = `
tolerations:
  # Leave a lost node in
  # 5 s. Default: 300 s.
  - key: node.kubernetes.io/unreachable
    operator: Exists
    effect: NoExecute
    tolerationSeconds: 5
`

const SHOP = `
- name: nginx
  image: nginx:1.27
  volumeMounts:
    - name: config
      mountPath: /etc/nginx/conf.d
`

const API = `
- name: api
  image: traefik/whoami:v1.10
`

const VOLUMES = `volumes:
  - name: config
    configMap:
      name: shop
`

const CONFIG = `
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
data:
  default.conf: |
    server {
      listen 80;
      location / {
        proxy_pass http://api;
        proxy_connect_timeout 1s;
      }
    }
`

const INGRESS = `
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
spec:
  rules:
    - host: shop.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: shop
                port:
                  number: 80
`

/** The app that the welcome deploys. */
export const twoTiers: Example = {
  id: 'two-tiers',
  topic: 'First steps',
  title: 'A two-tier app that survives a lost worker',
  watch: 'Visitors reach `shop`, which calls `api`. Power off a worker, and its pods are replaced.',
  yaml: documents(
    deployment({ name: 'api', replicas: 3, pod: BRIEF_TOLERATION, containers: API }),
    service('api'),
    CONFIG,
    deployment({ name: 'shop', replicas: 3, pod: BRIEF_TOLERATION + VOLUMES, containers: SHOP }),
    service('shop'),
    INGRESS,
  ),
}
