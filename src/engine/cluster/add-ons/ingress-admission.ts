// ingress-nginx's admission webhook. Upstream's manifest runs `kube-webhook-certgen` in two Jobs to
// create the Secret and the `caBundle`; here the installer writes both.

import { issueCertificate } from '../../api/pki/certificate'
import { deriveKey } from '../../api/pki/private-key'
import { SECRETS, SERVICES, VALIDATINGWEBHOOKCONFIGURATIONS } from '../../api/resources'
import { seconds } from '../../sim/time'
import { decodeBase64, encodeBase64 } from '../../std/base64'
import type { Manifests } from './shared-manifests'

const namespace = 'ingress-nginx'
export const admissionName = 'ingress-nginx-admission'
const serviceName = 'ingress-nginx-controller-admission'

const labels = {
  'app.kubernetes.io/component': 'admission-webhook',
  'app.kubernetes.io/instance': namespace,
  'app.kubernetes.io/name': namespace,
}

/** From 2025 to 2125: certgen's certificates last a hundred years. */
const validity = { notBefore: seconds(1_735_689_600), notAfter: seconds(4_891_363_200) }

interface Signatures {
  readonly ca?: string
  readonly cert?: string
}

/** The certificates' signatures, in base64. Computing them would add 10 ms to every boot. */
const precomputed: Signatures = {
  ca: [
    'knQRsQdI7Vcv1u7xWtRNn4LD3+pum2YnrYlfx/9N3PMmCgAf66iMR2z/M6jzkp1WNZdkYNU5Kk8dUpiUQdDilof2',
    'wVneaBV4sps1nE2zs95PhnH4sasRPOTYSEhc3zOZ3oEDALTj/1cxwnyFgi1/N6c3exAq3rnG/Yy7WmtwukCP1fZA',
    'rU4QuvpGWyrmO+bq7yil5TeINIlgukIaAFF36oBJSBfaERFsXtp6UvEXxvTbaaS1xM5wdl2/mbMRrKmRev/UjapT',
    '+KbhTFacvChYPYld0eURb1VkxE1R3pJFORht6XaR9I9snmXLq744HGR/OVhnet3rTkAAztF5w2roEQ==',
  ].join(''),
  cert: [
    'LY11BIwaJ4n6VQ+SgA7WLD2t9bV2fTRrdr//eDMwNqONPYLxJihM2ezdo/mxQuJpKfcv4O0Im0eOaNsiDVZXOxh6',
    'Nb2sGvZEvj6z0uSrYW2wyjoosNkYKVdEv7Fh005xavUylX2Hi8iLEdx87Gt/H+jQ7CGrLFJPjYIyKC3BNTxum2K5',
    'A8p5vl7rSu7BIGj8JdX+YxHfrZ2qMOyb7b0LASUAx6mmaRZsqaGoj6uWrK+tUPJQp6UTZThjHM15yIhqX1w3F/zk',
    'dew+rlVu5Wzp44U7Z7wE+YE+6JtGPKd0KFwegyPvm4ajtvZrcL34vGXpeHFOU9c0CSBfe5SIWfsF0g==',
  ].join(''),
}

/** Returns the webhook's CA, certificate and key as PEM. They are the same in every cluster. */
export function admissionCertificates(signatures: Signatures = precomputed): {
  readonly [name in 'ca' | 'cert' | 'key']: string
} {
  const signatureOf = (text?: string) => (text === undefined ? undefined : decodeBase64(text))
  const [caKey, key] = [deriveKey(`${admissionName}/ca`), deriveKey(`${admissionName}/key`)]
  const ca = issueCertificate(
    { subject: [['O', 'nil1']], isCa: true, usages: ['cert sign', 'server auth'], ...validity },
    caKey,
    { key: caKey, signature: signatureOf(signatures.ca) },
  )
  const dnsNames = [serviceName, `${serviceName}.${namespace}.svc`]
  const cert = issueCertificate(
    {
      subject: [['O', 'nil2']],
      dnsNames,
      usages: ['digital signature', 'server auth'],
      ...validity,
    },
    key,
    { certificate: ca, key: caKey, signature: signatureOf(signatures.cert) },
  )
  return { ca: ca.pem, cert: cert.pem, key: key.pem }
}

/**
 * Returns the Secret and the Service that the controller needs, and the webhook configuration,
 * which the installer creates once the controller is ready.
 */
export function ingressAdmission(selector: object): {
  readonly server: Manifests
  readonly configuration: Manifests
} {
  const { ca, cert, key } = admissionCertificates()
  const data = { ca: encodeBase64(ca), cert: encodeBase64(cert), key: encodeBase64(key) }
  const ports = [{ name: 'https-webhook', appProtocol: 'https', port: 443, targetPort: 'webhook' }]
  const webhook = {
    name: 'validate.nginx.ingress.kubernetes.io',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: {
      service: { namespace, name: serviceName, path: '/networking/v1/ingresses' },
      caBundle: data.ca,
    },
    rules: [
      {
        apiGroups: ['networking.k8s.io'],
        apiVersions: ['v1'],
        operations: ['CREATE', 'UPDATE'],
        resources: ['ingresses'],
      },
    ],
  }
  return {
    server: [
      [SECRETS, { metadata: { name: admissionName, namespace }, data }],
      [
        SERVICES,
        { metadata: { name: serviceName, namespace, labels: selector }, spec: { selector, ports } },
      ],
    ],
    configuration: [
      [
        VALIDATINGWEBHOOKCONFIGURATIONS,
        { metadata: { name: admissionName, labels }, webhooks: [webhook] },
      ],
    ],
  }
}
