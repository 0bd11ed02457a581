// Runs `agnhost webhook` in a scenario, as `deployWebhookAndService` does in Kubernetes'
// `test/e2e/apimachinery/webhook.go`.
import type { MutatingWebhook } from '../api/generated/admissionregistration-v1'
import type { KubeObject } from '../api/object'
import { issueCertificate } from '../api/pki/certificate'
import { subjectFor } from '../api/pki/name'
import { deriveKey } from '../api/pki/private-key'
import { DEPLOYMENTS } from '../api/resources'
import { seconds } from '../sim/time'
import { encodeBase64 } from '../std/base64'
import { agnhost } from './conformance/suite'
import type { Scenario } from './scenario/scenario'

export const serverNamespace = 'hooks'
const name = 'webhook'
const servicePort = 8443
const validity = { notBefore: 0, notAfter: seconds(4_000_000_000) }

const [caKey, key] = [deriveKey('webhook CA'), deriveKey('webhook server')]
const ca = issueCertificate({ subject: subjectFor('webhook-ca'), isCa: true, ...validity }, caKey, {
  key: caKey,
})
const host = `${name}.${serverNamespace}.svc`
const certificate = issueCertificate(
  { subject: subjectFor(host), dnsNames: [host], usages: ['server auth'], ...validity },
  key,
  { certificate: ca, key: caKey },
)

/** Deploys the server with its Secret and Service, and waits until it is reachable. */
export function deployWebhookServer(c: Scenario, program = 'webhook'): void {
  c.apply(`
apiVersion: v1
kind: Namespace
metadata: { name: ${serverNamespace} }
---
apiVersion: v1
kind: Secret
metadata: { name: ${name}, namespace: ${serverNamespace} }
data: { tls.crt: ${encodeBase64(certificate.pem)}, tls.key: ${encodeBase64(key.pem)} }
---
apiVersion: v1
kind: Service
metadata: { name: ${name}, namespace: ${serverNamespace} }
spec: { selector: { app: ${name} }, ports: [{ port: ${servicePort}, targetPort: 8444 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name}, namespace: ${serverNamespace} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      volumes: [{ name: certs, secret: { secretName: ${name} } }]
      containers:
        - name: ${name}
          image: ${agnhost}
          args: [${program}, --tls-cert-file=/certs/tls.crt, --tls-private-key-file=/certs/tls.key, -v=4, --port=8444]
          volumeMounts: [{ name: certs, mountPath: /certs }]
          readinessProbe: { httpGet: { scheme: HTTPS, port: 8444, path: /readyz }, periodSeconds: 1 }`)
  c.until('the webhook server is ready', () => isServerReady(c))
  c.advance(seconds(2))
}

export const isServerReady = (c: Scenario): boolean =>
  c.view(DEPLOYMENTS).get(`${serverNamespace}/${name}`)?.status?.readyReplicas === 1

/**
 * Returns a webhook that calls one of the server's paths. `rule` lists operations and then a
 * resource, with its group if it has one: `CREATE,UPDATE deployments.apps`.
 */
export function webhookFor(
  path: string,
  rule: string,
  fields: Partial<MutatingWebhook> = {},
): MutatingWebhook {
  const [operations = '', qualified = ''] = rule.split(' ')
  const [resource = '', ...group] = qualified.split('.')
  return {
    name: `${path.slice(1).replace('/', '-')}.example.com`,
    admissionReviewVersions: ['v1', 'v1beta1'],
    sideEffects: 'None',
    clientConfig: {
      service: { namespace: serverNamespace, name, path, port: servicePort },
      caBundle: encodeBase64(ca.pem),
    },
    rules: [
      {
        operations: operations.split(','),
        apiGroups: [group.join('.')],
        apiVersions: ['*'],
        resources: [resource],
      },
    ],
    ...fields,
  }
}

export function webhookConfiguration(
  phase: 'Mutating' | 'Validating',
  name: string,
  webhooks: readonly MutatingWebhook[],
): KubeObject {
  const metadata = { name, labels: { test: 'webhook' } }
  const kind = `${phase}WebhookConfiguration`
  return { apiVersion: 'admissionregistration.k8s.io/v1', kind, metadata, webhooks } as KubeObject
}
