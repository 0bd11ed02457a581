// Loads certificates and keys from files: client-go's `util/cert` and `util/keyutil`, and Go's
// `tls.LoadX509KeyPair`.
import { pem, pemBlocks } from '../../std/pem'
import { Certificate, type KeyPair, parseCertificates } from './certificate'
import type { VerificationKey } from './jwt'
import { PrivateKey, PublicKeyFile, parsePrivateKey } from './private-key'

/**
 * The content of a file: a string, or the `Certificate`, `PrivateKey` or `Kubeconfig` that the file
 * was installed from. Loading such an object needs neither a signature nor parsing.
 */
export interface FileContent {
  toString(): string
}

/** Returns the content of a file. Undefined if there is no such file. */
export type PkiFileReader = (path: string) => FileContent | undefined

/** The certificates in a file, such as a CA bundle. Empty if it is missing or has none. */
export function loadCertificates(file: FileContent | undefined): readonly Certificate[] {
  return file instanceof Certificate ? [file] : parseCertificates(file?.toString() ?? '')
}

/** The private key in a file. Undefined if the file is missing or has no RSA key. */
export function loadPrivateKey(file: FileContent | undefined): PrivateKey | undefined {
  return file instanceof PrivateKey ? file : parsePrivateKey(file?.toString() ?? '')
}

/** The public keys in a file, including those of its private keys and certificates. */
export function loadPublicKeys(file: FileContent | undefined): readonly VerificationKey[] {
  if (file instanceof PublicKeyFile) return [file.key]
  if (file instanceof PrivateKey || file instanceof Certificate) return [file]
  return pemBlocks(file?.toString() ?? '').flatMap(({ label, bytes }): VerificationKey[] => {
    if (label === 'PUBLIC KEY') return [{ publicKey: bytes }]
    const key = parsePrivateKey(pem(label, bytes))
    return key ? [key] : [...parseCertificates(pem(label, bytes))]
  })
}

/** Loads a certificate and its key. Returns Go's error message if they are invalid or differ. */
export function loadKeyPair(
  certificateFile: FileContent | undefined,
  keyFile: FileContent | undefined,
): KeyPair | string {
  const [certificate] = loadCertificates(certificateFile)
  if (!certificate) return describeMissingPem(certificateFile, 'certificate')
  const key = loadPrivateKey(keyFile)
  if (!key) return describeMissingPem(keyFile, 'key')
  if (!certificate.matchesKey(key)) return 'tls: private key does not match public key'
  return { certificate, key }
}

function describeMissingPem(file: FileContent | undefined, input: 'certificate' | 'key'): string {
  const text = file?.toString() ?? ''
  const hasKey = text.includes('PRIVATE KEY-----')
  if (!text.includes('-----BEGIN ')) return `tls: failed to find any PEM data in ${input} input`
  if (input === 'key') {
    return hasKey
      ? 'tls: failed to parse private key'
      : 'tls: found a certificate rather than a key in the PEM for the private key'
  }
  return hasKey
    ? 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
    : 'x509: malformed certificate'
}
