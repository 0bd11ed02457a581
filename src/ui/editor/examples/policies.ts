import type { Example } from './example'
import { deployment, documents, NGINX } from './manifest-text'

const topic = 'Admission'

/** A policy's `matchConstraints` for new pods in the namespace `default`. */
const NEW_PODS = `  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: default
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]`

export const policies: readonly Example[] = [
  {
    id: 'validating-policy',
    topic,
    title: 'ValidatingAdmissionPolicy: every image needs a tag',
    watch:
      'The Deployment is accepted, but its pods are denied. Click the Deployment to see why. Then change `nginx` to `nginx:1.27` and apply again.',
    yaml: documents(
      `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: image-tags
spec:
${NEW_PODS}
  validations:
    - expression: object.spec.containers.all(c, c.image.contains(':'))
      message: every image needs a tag
`,
      `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: image-tags
spec:
  policyName: image-tags
  validationActions: [Deny]
`,
      deployment({ name: 'untagged', replicas: 2, containers: '- name: web\n  image: nginx' }),
    ),
  },
  {
    id: 'mutating-policy',
    topic,
    title: 'MutatingAdmissionPolicy: add a sidecar to new pods',
    watch:
      "The Deployment has one container, but each of its pods has two. The policy adds `clock`, which logs the time. Click a pod to read that container's log.",
    yaml: documents(
      `apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: add-clock
spec:
${NEW_PODS}
  reinvocationPolicy: Never
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: |
          [JSONPatch{
            op: "add",
            path: "/spec/containers/-",
            value: Object.spec.containers{
              name: "clock",
              image: "busybox:1.37",
              command: ["sh", "-c", "while true; do date; sleep 10; done"]
            }
          }]
`,
      `apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: add-clock
spec:
  policyName: add-clock
  matchResources:
    objectSelector:
      matchLabels:
        app: plain
`,
      deployment({ name: 'plain', replicas: 2, containers: NGINX }),
    ),
  },
]
