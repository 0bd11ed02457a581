// The CertificateSigningRequest strategies: Kubernetes' pkg/registry/certificates/certificates and
// pkg/apis/certificates/validation.

import { decodeBase64 } from '../../../std/base64'
import { compareText, goQuote } from '../../../std/go-text'
import { pemBlocks } from '../../../std/pem'
import type {
  CertificateSigningRequestCondition as Condition,
  CertificateSigningRequest as Csr,
} from '../../generated/certificates-v1'
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  Path,
  required,
} from '../../machinery/field'
import { isDNS1123Label, isDNS1123Subdomain } from '../../machinery/names'
import { parseDerCertificate } from '../../pki/certificate'
import { parseCertificateRequest } from '../../pki/certificate-request'
import { keyUsages } from '../../pki/extensions'
import { checkSignature } from '../../pki/signature'
import { withRequester } from '../admission/requester'
import { checkOneOf } from '../checks'
import { put } from '../copy-on-write'
import { type KindStrategy, strategyOf } from '../strategy'

const SPEC = Path.of('spec')
const CONDITIONS = Path.of('status', 'conditions')
const CERTIFICATE = Path.of('status', 'certificate')
const USAGES = [
  ...keyUsages,
  ...'any,client auth,code signing,email protection,ipsec end system,ipsec tunnel'.split(','),
  ...'ipsec user,microsoft sgc,netscape sgc,ocsp signing,s/mime,server auth'.split(','),
  'signing',
  'timestamping',
].sort(compareText)
const decisions: readonly string[] = ['Approved', 'Denied']
/** The condition types that can't be removed, and whose status must be True. */
const permanentTypes: readonly string[] = [...decisions, 'Failed']
const expirationSecondsMin = 600

const conditionsOf = ({ status }: Csr): readonly Condition[] => status?.conditions ?? []

function validateSpec({ spec }: Csr, errors: FieldError[]): void {
  const { request = '', usages = [], signerName = '', expirationSeconds } = spec ?? {}
  const parsed = parseCertificateRequest(decodeBase64(request))
  const error =
    typeof parsed === 'string' ? parsed : checkSignature(parsed.signed, parsed.publicKey)
  if (error) errors.push(invalid(SPEC.child('request'), request || null, error))
  if (usages.length === 0) errors.push(required(SPEC.child('usages')))
  usages.forEach((usage, i) => {
    const at = SPEC.child('usages').index(i)
    if (!USAGES.includes(usage)) errors.push(notSupported(at, usage, USAGES))
    else if (usages.indexOf(usage) < i) errors.push(duplicate(at, usage))
  })
  const signerAt = SPEC.child('signerName')
  if (signerName === '') errors.push(required(signerAt))
  else
    errors.push(...signerNameErrors(signerName).map((text) => invalid(signerAt, signerName, text)))
  if (typeof expirationSeconds === 'number' && expirationSeconds < expirationSecondsMin) {
    const detail = 'may not specify a duration less than 600 seconds (10 minutes)'
    errors.push(invalid(SPEC.child('expirationSeconds'), expirationSeconds, detail))
  }
}

function signerNameErrors(name: string): string[] {
  if (name === 'kubernetes.io/legacy-unknown') {
    return ['the legacy signerName is not allowed via this API version']
  }
  const [domain = '', path, ...rest] = name.split('/')
  if (path === undefined || rest.length > 0) {
    return ["must be a fully qualified domain and path of the form 'example.com/signer-name'"]
  }
  const labelErrors = (text: string, check: (label: string) => readonly string[]) =>
    text
      .split('.')
      .flatMap((label) =>
        check(label).map((error) => `validating label ${goQuote(label)}: ${error}`),
      )
  return [
    ...labelErrors(domain, isDNS1123Label),
    ...(domain.includes('.')
      ? []
      : ['should be a domain with at least two segments separated by dots']),
    ...labelErrors(path, isDNS1123Subdomain),
  ]
}

function validateConditions(next: Csr, old: Csr, errors: FieldError[]): void {
  const types = conditionsOf(next).map(({ type }) => type)
  conditionsOf(next).forEach(({ type, status }, i) => {
    const at = CONDITIONS.index(i)
    const allowed = permanentTypes.includes(type) ? ['True'] : ['False', 'True', 'Unknown']
    const earlier = types.slice(0, i)
    if (!type) errors.push(required(at.child('type')))
    checkOneOf(status, allowed, at.child('status'), errors)
    if (
      decisions.includes(type) &&
      earlier.some((other) => other !== type && decisions.includes(other))
    ) {
      errors.push(
        invalid(CONDITIONS, type, 'Approved and Denied conditions are mutually exclusive'),
      )
    }
    if (earlier.includes(type)) errors.push(duplicate(at.child('type'), type))
  })
  for (const { type } of conditionsOf(old)) {
    if (!permanentTypes.includes(type) || types.includes(type)) continue
    errors.push(
      forbidden(CONDITIONS, `updates may not remove a condition of type ${goQuote(type)}`),
    )
  }
}

function validateCertificate(next: Csr, old: Csr, errors: FieldError[]): void {
  const [certificate = '', stored = ''] = [next.status?.certificate, old.status?.certificate]
  if (certificate === stored) return
  const blocks = pemBlocks(decodeBase64(certificate))
  const other = blocks.find(({ label }) => label !== 'CERTIFICATE')
  const report = (detail: string) => errors.push(invalid(CERTIFICATE, '<certificate data>', detail))
  if (other) report(`only CERTIFICATE PEM blocks are allowed, found ${goQuote(other.label)}`)
  else if (blocks.some(({ bytes }) => !parseDerCertificate(bytes)))
    report('x509: malformed certificate')
  else if (certificate && blocks.length === 0)
    report('must contain at least one CERTIFICATE PEM block')
  if (stored)
    errors.push(forbidden(CERTIFICATE, 'updates may not modify existing certificate content'))
}

/** Sets a request's conditions, and fills in each missing `lastTransitionTime`. */
function withConditions(csr: Csr, conditions: readonly Condition[], old: Csr): Csr {
  const complete = conditions.map((condition) => {
    const { type, status, lastTransitionTime, lastUpdateTime } = condition
    const stored = conditionsOf(old).find((other) => other.type === type && other.status === status)
    const time = lastTransitionTime ?? stored?.lastTransitionTime ?? lastUpdateTime
    return time ? put(condition, 'lastTransitionTime', time) : condition
  })
  const { conditions: _, ...status } = csr.status ?? {}
  return { ...csr, status: complete.length > 0 ? { ...status, conditions: complete } : status }
}

/** The status subresource sets the certificate, and keeps the stored Approved or Denied condition. */
export const signingRequestStrategy: KindStrategy<Csr> = strategyOf<Csr>({
  namespaced: false,
  hasStatus: true,
  nameRule: () => [],
  prepareForCreate: (csr, requester) =>
    csr.spec && requester ? withRequester(csr, requester) : csr,
  prepareForUpdate: (next, old) => put(next, 'spec', old.spec),
  prepareForStatusUpdate(next, old) {
    const stored = conditionsOf(old).filter(({ type }) => decisions.includes(type))
    const others = conditionsOf(next).filter(({ type }) => !decisions.includes(type))
    return withConditions(next, [...stored, ...others], old)
  },
  validate: validateSpec,
  // An update can change neither the spec nor the status.
  validateUpdate: () => {},
  validateStatusUpdate(next, old, errors) {
    validateConditions(next, old, errors)
    validateCertificate(next, old, errors)
  },
})

/** The approval subresource sets only the conditions. */
export const approvalStrategy: KindStrategy<Csr> = strategyOf<Csr>({
  namespaced: false,
  hasStatus: true,
  prepareForStatusUpdate: (next, old) =>
    withConditions(put(next, 'status', old.status), conditionsOf(next), old),
  validateStatusUpdate: validateConditions,
})
