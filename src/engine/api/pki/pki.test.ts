// Checks our encodings and signatures against Node's crypto module, which is OpenSSL.
import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  sign,
  verify,
  X509Certificate,
} from 'node:crypto'
import { describe, expect, it } from 'vitest'
import {
  type Certificate,
  type CertificateTemplate,
  issueCertificate,
  type KeyPair,
  parseCertificate,
} from './certificate'
import {
  type CertificateRequest,
  createCertificateRequest,
  parseCertificateRequest,
} from './certificate-request'
import { altNamesFor } from './extensions'
import { loadKeyPair } from './files'
import { Jwt, type LegacyClaims, legacyIssuer, parseJwt } from './jwt'
import { adminKubeconfig, createAuthority, issueKubeconfig } from './kubeadm'
import { loadKubeconfig } from './kubeconfig'
import { subjectFor } from './name'
import { deriveKey, fixedKeys, generateKey, type PrivateKey, parsePrivateKey } from './private-key'
import { checkSignature } from './signature'
import { builtInSigners } from './signers'
import { type VerifyOptions, verifyCertificate } from './verify'

const defaultEpoch = 1_767_225_600_000_000
const day = 86_400_000_000
const ca = createAuthority('ca', defaultEpoch)
const key = deriveKey('test')
const bytes = (text: string) => Buffer.from(text, 'latin1')

function issue(fields: Partial<CertificateTemplate> = {}, issuer: KeyPair = ca): Certificate {
  const validity = { notBefore: defaultEpoch, notAfter: defaultEpoch + day }
  return issueCertificate(
    { subject: subjectFor('jane', ['dev']), ...validity, ...fields },
    key,
    issuer,
  )
}

const reparse = (certificate: Certificate) => parseCertificate(certificate.pem) as Certificate

describe('OpenSSL accepts', () => {
  it.each([defaultEpoch, defaultEpoch + day])('the CA that is created at %i', (now) => {
    const parsed = new X509Certificate(createAuthority('ca', now).certificate.pem)
    expect([parsed.subject, parsed.ca, parsed.verify(parsed.publicKey)]).toEqual([
      'CN=kubernetes',
      true,
      true,
    ])
  })

  it('a certificate with its names, usages and key', () => {
    const names = altNamesFor(['a.example', '10.0.0.1', 'fd00::1'])
    const certificate = issue({ ...names, usages: ['digital signature', 'server auth'] })
    const [parsed, issuer] = [certificate, ca.certificate].map(
      ({ pem }) => new X509Certificate(pem),
    ) as [X509Certificate, X509Certificate]
    expect(parsed.checkIssued(issuer) && parsed.verify(issuer.publicKey)).toBe(true)
    expect(parsed.checkPrivateKey(createPrivateKey(key.pem))).toBe(true)
    expect(parsed.subjectAltName).toBe(
      'DNS:a.example, IP Address:10.0.0.1, IP Address:FD00:0:0:0:0:0:0:1',
    )
    expect(reparse(certificate)).toEqual(certificate)
  })

  it.each([2048, 3072, 4096] as const)('the signature of a key with %i bits', (bits) => {
    const generated = generateKey((bound) => bound - 1, bits)
    const publicKey = createPublicKey(generated.pkcs8Pem)
    expect(publicKey.asymmetricKeyDetails?.modulusLength).toBe(bits)
    expect(verify('sha256', bytes('text'), publicKey, bytes(generated.sign('text')))).toBe(true)
  })

  it('the signature of a token', () => {
    const token = new Jwt({ iss: legacyIssuer } as LegacyClaims, fixedKeys.sa).toString()
    const [header, claims, signature = ''] = token.split('.')
    const message = bytes(`${header}.${claims}`)
    expect(verify('sha256', message, fixedKeys.sa.pem, Buffer.from(signature, 'base64url'))).toBe(
      true,
    )
    expect([fixedKeys.sa, key].map((other) => parseJwt(token)?.isSignedBy(other))).toEqual([
      true,
      false,
    ])
  })
})

describe("OpenSSL's keys", () => {
  const rsa = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const ec = (namedCurve: string) => generateKeyPairSync('ec', { namedCurve })

  it.each([
    ['RSA', rsa, 'sha512', '1.2.840.113549.1.1.13'],
    ['P-256', ec('P-256'), 'sha256', '1.2.840.10045.4.3.2'],
    ['P-384', ec('P-384'), 'sha512', '1.2.840.10045.4.3.4'],
  ])('have their %s signatures verified', (_, pair, hash, algorithm) => {
    const publicKey = pair.publicKey.export({ type: 'spki', format: 'der' }).toString('latin1')
    const signature = sign(hash, bytes('text'), pair.privateKey).toString('latin1')
    expect(checkSignature({ message: 'text', algorithm, signature }, publicKey)).toBeUndefined()
    expect(checkSignature({ message: 'next', algorithm, signature }, publicKey)).toMatch(
      /verification/,
    )
  })

  it.each(['pkcs1', 'pkcs8'] as const)('sign when loaded from %s', (type) => {
    const parsed = parsePrivateKey(
      String(rsa.privateKey.export({ type, format: 'pem' })),
    ) as PrivateKey
    expect(verify('sha256', bytes('text'), rsa.publicKey, bytes(parsed.sign('text')))).toBe(true)
  })
})

describe('verifyCertificate', () => {
  const selfSigned = (name: string): KeyPair => {
    const template = {
      subject: subjectFor(name),
      isCa: true,
      notBefore: 0,
      notAfter: defaultEpoch * 2,
    }
    return { key, certificate: issueCertificate(template, key, { key }) }
  }
  const intermediate = { key, certificate: issue({ subject: subjectFor('team'), isCa: true }) }
  const leafAsIssuer = { key, certificate: issue({ subject: subjectFor('team'), isCa: false }) }
  const server = issue(altNamesFor(['*.example.com', '10.0.0.1']))

  it.each<[string, Certificate, Partial<VerifyOptions>, RegExp | undefined]>([
    ['no extended usage', issue(), {}, undefined],
    [
      'expired',
      issue(),
      { now: defaultEpoch + 2 * day },
      /2026-01-03T00:00:00Z is after 2026-01-02/,
    ],
    ['not yet valid', issue(), { now: defaultEpoch - 1e6 }, /is before 2026-01-01T00:00:00Z$/],
    ['another usage', issue({ usages: ['server auth'] }), {}, /incompatible key usage$/],
    ['another CA', issue({}, selfSigned('other')), {}, /unknown authority$/],
    [
      'another CA of the same name',
      issue({}, selfSigned('kubernetes')),
      {},
      /authority \(possibly/,
    ],
    [
      'an intermediate',
      issue({}, intermediate),
      { intermediates: [intermediate.certificate] },
      undefined,
    ],
    [
      'signed by a leaf',
      issue({}, leafAsIssuer),
      { intermediates: [leafAsIssuer.certificate] },
      /unknown authority$/,
    ],
    ['a wildcard', server, { host: 'a.example.com' }, undefined],
    [
      'two labels for a wildcard',
      server,
      { host: 'a.b.example.com' },
      /valid for \*.example.com, not a.b/,
    ],
    ['another IP address', server, { host: '10.0.0.2' }, /valid for 10.0.0.1, not 10.0.0.2$/],
    ['only a common name', issue(), { host: 'jane' }, /relies on legacy Common Name field/],
  ])('decides the same before and after signing: %s', (_, certificate, overrides, error) => {
    const options = {
      roots: [ca.certificate],
      now: defaultEpoch,
      usage: 'client auth',
      ...overrides,
    } as const
    for (const presented of [certificate, reparse(certificate)]) {
      expect(verifyCertificate(presented, options)?.message).toEqual(
        error && expect.stringMatching(error),
      )
    }
  })
})

it("loads a kubeconfig's text, and rejects a key that doesn't match", () => {
  const host = { name: 'm', ip: '10.0.0.1', controlPlaneEndpoint: 'lb', serviceIp: '10.96.0.1' }
  const kubeconfig = issueKubeconfig(adminKubeconfig, host, { ca, now: defaultEpoch })
  expect(loadKubeconfig('/admin.conf', () => kubeconfig.toString())).toMatchObject(
    kubeconfig.fields,
  )
  expect(loadKeyPair(issue().pem, ca.key.pem)).toBe('tls: private key does not match public key')
})

it('returns an error for every truncation of a certificate or a request', () => {
  const truncations = (text: string) => {
    const lines = text.trim().split('\n')
    return lines.slice(2).map((_, i) => [...lines.slice(0, i + 1), lines.at(-1)].join('\n'))
  }
  expect(truncations(issue().pem).filter(parseCertificate)).toEqual([])
  const request = createCertificateRequest({ subject: [] }, key)
  for (const text of truncations(request)) expect(parseCertificateRequest(text)).toMatch(/^asn1/)
})

const node = subjectFor('system:node:a', ['system:nodes'])
const signing = 'digital signature'

it.each([
  ['kube-apiserver-client', {}, ['client auth'], undefined],
  [
    'kube-apiserver-client',
    {},
    [signing],
    'missing required usage for client certificate: client auth',
  ],
  ['kube-apiserver-client-kubelet', {}, [signing, 'client auth'], undefined],
  [
    'kube-apiserver-client-kubelet',
    { subject: subjectFor('a') },
    [],
    'subject organization is not system:nodes',
  ],
  ['kube-apiserver-client-kubelet', { dnsNames: ['a'] }, [], 'DNS subjectAltNames are not allowed'],
  ['kubelet-serving', {}, [signing, 'server auth'], 'DNS or IP subjectAltName is required'],
  ['kubelet-serving', { dnsNames: ['a'] }, [signing, 'server auth'], undefined],
  [
    'kubelet-serving',
    { dnsNames: ['a'] },
    ['server auth'],
    'usages did not match [digital signature key encipherment server auth]',
  ],
])('the signer %s judges %j with %j', (signer, fields, usages, error) => {
  const request = parseCertificateRequest(
    createCertificateRequest({ subject: node, ...fields }, key),
  )
  expect(
    builtInSigners.get(`kubernetes.io/${signer}`)?.(request as CertificateRequest, usages),
  ).toBe(error)
})
