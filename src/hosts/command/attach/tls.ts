// Verifies servers as Go's `crypto/x509` does, so that a kubeconfig that works in kubectl works here.
import fs from 'node:fs'
import path from 'node:path'
import tls, { type SecureContext, type SecureContextOptions } from 'node:tls'

/** The CA bundles of Debian, Fedora, openSUSE, and Alpine or macOS. */
const systemBundles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
]

/** Go trusts every certificate in `ca`, even if it isn't a root. Throws if the key doesn't fit. */
export function secureContextOf({ ca, cert, key }: SecureContextOptions): SecureContext {
  return tls.createSecureContext({ ca: ca ?? systemCas(), cert, key, allowPartialTrustChain: true })
}

/** Returns the CAs that Node or the operating system trusts. */
function systemCas(): string[] {
  const { SSL_CERT_FILE, SSL_CERT_DIR = '', NODE_EXTRA_CA_CERTS } = process.env
  const inDirectories = SSL_CERT_DIR.split(path.delimiter)
    .filter(fs.existsSync)
    .flatMap((directory) => fs.readdirSync(directory).map((name) => path.join(directory, name)))
  const bundle = SSL_CERT_FILE || systemBundles.find(fs.existsSync)
  const fromFiles = [bundle, NODE_EXTRA_CA_CERTS, ...inDirectories].flatMap((file = '') =>
    fs.existsSync(file) && fs.statSync(file).isFile() ? fs.readFileSync(file, 'utf8') : [],
  )
  return [...tls.rootCertificates, ...fromFiles, ...tls.getCACertificates('system')]
}
