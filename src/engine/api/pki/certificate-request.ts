// PKCS #10 certificate requests: `CertificateRequest` in Go's `crypto/x509`.
import type { Bytes } from '../../std/bytes'
import { der, derOid, partsOf } from '../../std/der'
import { pem, pemBlocks } from '../../std/pem'
import { derBitString, derInteger, derSequence } from './asn1'
import {
  type Extensions,
  encodeExtensions,
  type ParsedExtensions,
  parseExtensions,
} from './extensions'
import { encodeGoName, type Name, parseName } from './name'
import type { PrivateKey } from './private-key'
import { parseSigned, type SignedMessage, sha256WithRsa } from './signature'

const extensionRequest = derOid('1.2.840.113549.1.9.14')

export interface RequestTemplate extends Extensions {
  readonly subject: Name
  /** The subject in DER. By default, `subject` is encoded as Go encodes it. */
  readonly rawSubject?: Bytes
}

export interface CertificateRequest extends ParsedExtensions {
  readonly subject: Name
  readonly rawSubject: Bytes
  /** The requester's public key, as a DER `SubjectPublicKeyInfo`. */
  readonly publicKey: Bytes
  /** The self-signature, which proves that the requester has the private key. */
  readonly signed: SignedMessage
}

/** Creates a request in PEM. This computes an RSA signature. */
export function createCertificateRequest(template: RequestTemplate, key: PrivateKey): string {
  const extensions = encodeExtensions(template)
  const body = derSequence(
    derInteger(0n),
    template.rawSubject ?? encodeGoName(template.subject),
    key.publicKey,
    der(0xa0, extensions && derSequence(extensionRequest, der(0x31, extensions))),
  )
  return pem('CERTIFICATE REQUEST', derSequence(body, sha256WithRsa, derBitString(key.sign(body))))
}

/**
 * Parses the first PEM block of a string, like Kubernetes' `ParseCSR`. Returns an error message if
 * it is not a request. Doesn't check the signature.
 */
export function parseCertificateRequest(text: string): CertificateRequest | string {
  const [block] = pemBlocks(text)
  if (block?.label !== 'CERTIFICATE REQUEST') return 'PEM block type must be CERTIFICATE REQUEST'
  const signed = parseSigned(block.bytes)
  const [version, subject, key, attributes] = partsOf(signed?.body)
  if (!signed || version?.tag !== 0x02 || !subject || !key) {
    return 'asn1: syntax error: sequence truncated'
  }
  const requested = partsOf(attributes)
    .map(partsOf)
    .find(([id]) => id?.fullBytes === extensionRequest)
  return {
    ...parseExtensions(partsOf(requested?.[1])[0]),
    subject: parseName(subject),
    rawSubject: subject.fullBytes,
    publicKey: key.fullBytes,
    signed,
  }
}
