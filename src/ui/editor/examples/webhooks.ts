import type { Example } from './example'
import { deployment, documents, NGINX } from './manifest-text'

const topic = 'Admission'

/** A namespace with the label that the example's webhook selects. */
const namespace = (name: string, label: string) => `apiVersion: v1
kind: Namespace
metadata:
  name: ${name}
  labels:
    ${label}: enabled
`

/** The configuration of a webhook for new pods, which calls the Service with the same name. */
const configuration = (kind: string, [name, path, label]: readonly string[]) =>
  `apiVersion: admissionregistration.k8s.io/v1
kind: ${kind}
metadata:
  name: ${name}
webhooks:
  - name: ${name}.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    namespaceSelector:
      matchLabels:
        ${label}: enabled
    rules:
      - operations: [CREATE]
        apiGroups: [""]
        apiVersions: [v1]
        resources: [pods]
    clientConfig:
      service:
        namespace: default
        name: ${name}
        path: ${path}
`

const httpsService = (name: string) => `apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
  selector:
    app: ${name}
  ports:
    - port: 443
`

const certgen = 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9'

const certificateJob = [
  `# The API server calls webhooks only over TLS. This Job puts a certificate
# into a Secret, and its CA into the webhook configuration's caBundle.
apiVersion: batch/v1
kind: Job
metadata:
  name: certgen
spec:
  template:
    spec:
      serviceAccountName: certgen
      restartPolicy: OnFailure
      initContainers:
        - name: create
          image: ${certgen}
          args:
            - create
            - --host=injector.default.svc
            - --namespace=default
            - --secret-name=injector
      containers:
        - name: patch
          image: ${certgen}
          args:
            - patch
            - --webhook-name=injector
            - --patch-validating=false
            - --namespace=default
            - --secret-name=injector
`,
  `apiVersion: v1
kind: ServiceAccount
metadata:
  name: certgen
`,
  `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: certgen
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: ["", admissionregistration.k8s.io]
    resources: [secrets, mutatingwebhookconfigurations]
    resourceNames: [injector]
    verbs: [get, update]
`,
  `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: certgen
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: certgen
subjects:
  - kind: ServiceAccount
    name: certgen
    namespace: default
`,
]

export const webhooks: readonly Example[] = [
  {
    id: 'mutating-webhook',
    topic,
    title: 'Mutating webhook: a sidecar for every pod',
    watch:
      'The Deployment `shop` gets no pods until the webhook answers. Then each of its pods has a second container that the template lacks.',
    yaml: documents(
      configuration('MutatingWebhookConfiguration', [
        'injector',
        '/mutating-pods-sidecar',
        'sidecar',
      ]),
      namespace('meshed', 'sidecar'),
      deployment({ name: 'shop', namespace: 'meshed', replicas: 2, containers: NGINX }),
      httpsService('injector'),
      deployment({
        name: 'injector',
        replicas: 1,
        pod: `
volumes:
  - name: certs
    secret:
      secretName: injector`,
        containers: `
- name: webhook
  image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
  args:
    - webhook
    - --tls-cert-file=/certs/cert
    - --tls-private-key-file=/certs/key
    - --sidecar-image=registry.k8s.io/pause:3.10
  volumeMounts:
    - name: certs
      mountPath: /certs`,
      }),
      ...certificateJob,
    ),
  },
  {
    id: 'dead-webhook',
    topic,
    title: 'A dead webhook blocks new pods',
    watch:
      "No pod serves the webhook's Service, so `blocked` gets no pods. Click the Deployment to see why. Then change `Fail` to `Ignore` and apply again.",
    yaml: documents(
      configuration('ValidatingWebhookConfiguration', ['checker', '/pods', 'checks']),
      httpsService('checker'),
      namespace('guarded', 'checks'),
      deployment({ name: 'blocked', namespace: 'guarded', replicas: 2, containers: NGINX }),
    ),
  },
]
