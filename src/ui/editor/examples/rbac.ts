import type { Example } from './example'
import { deployment, documents, NGINX } from './manifest-text'

const topic = 'Users and permissions'

export const rbac: readonly Example[] = [
  {
    id: 'rbac-user',
    topic,
    title: 'Role and RoleBinding: a user who may only scale',
    watch:
      'Click the RoleBinding, then “Act as”. Scaling `shop` works, but deleting it is forbidden.',
    yaml: documents(
      deployment({ name: 'shop', replicas: 1, containers: NGINX }),
      `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: scaler
rules:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list]
  - apiGroups: [apps]
    resources: [deployments/scale]
    verbs: [patch]
`,
      `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: jane-scales
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: scaler
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: User
    name: jane
`,
    ),
  },
  {
    id: 'rbac-service-account',
    topic,
    title: 'ServiceAccount: RBAC for a pod that calls the API',
    watch:
      "The pod's log shows 200 for pods and 403 for secrets. Add `secrets` to the Role's resources and apply.",
    yaml: documents(
      `apiVersion: v1
kind: ServiceAccount
metadata:
  name: lister
`,
      `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pod-lister
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
`,
      `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: lister
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: pod-lister
subjects:
  - kind: ServiceAccount
    name: lister
`,
      deployment({
        name: 'lister',
        replicas: 1,
        pod: 'serviceAccountName: lister',
        containers: `
- name: curl
  image: curlimages/curl:8.11.1
  workingDir: /var/run/secrets/kubernetes.io/serviceaccount
  command:
    - sh
    - -c
    - |
      api=https://kubernetes.default.svc/api/v1/namespaces/default
      while true; do
        for resource in pods secrets; do
          curl -s -o /dev/null -w "$resource: %{http_code}\\n" \\
            --cacert ca.crt -H "Authorization: Bearer $(cat token)" \\
            $api/$resource
        done
        sleep 5
      done
`,
      }),
    ),
  },
  {
    id: 'token-audience',
    topic,
    title: 'Projected token: valid for one audience',
    watch:
      "The pod's log shows 401, because its token is for `vault`. Remove the `audience` line and apply: the API server accepts the token.",
    yaml: deployment({
      name: 'vault-client',
      replicas: 1,
      pod: `volumes:
  - name: token
    projected:
      sources:
        - serviceAccountToken:
            audience: vault
            expirationSeconds: 600
            path: token`,
      containers: `
- name: curl
  image: curlimages/curl:8.11.1
  volumeMounts:
    - name: token
      mountPath: /vault
  command:
    - sh
    - -c
    - |
      ca=/var/run/secrets/kubernetes.io/serviceaccount/ca.crt
      while true; do
        curl -s -o /dev/null -w "%{http_code}\\n" --cacert $ca \\
          -H "Authorization: Bearer $(cat /vault/token)" \\
          https://kubernetes.default.svc/api
        sleep 5
      done
`,
    }),
  },
]
