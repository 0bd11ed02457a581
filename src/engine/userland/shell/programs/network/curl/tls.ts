// curl's TLS options: `--cacert`, `--insecure`, `--cert`, `--key` and the versions.
import type { Certificate } from '../../../../../api/pki/certificate'
import { loadCertificates, loadKeyPair } from '../../../../../api/pki/files'
import { lazyReader } from '../../../../files/lazy-file'
import { defaultTlsVersions, type HttpRequest } from '../../../../net/network'
import type { Process } from '../../../process'
import { verifyServerCertificate } from '../trust'
import type { CurlOptions } from './options'

export interface TlsConfig {
  /** Undefined without `--cert`. */
  readonly clientCertificate: Certificate | undefined
  /** The versions that remain possible, oldest first. The server's handshake narrows them. */
  versions: readonly string[]
  /** Returns OpenSSL's error message, or undefined if the server's certificate is valid. */
  verify(certificate: Certificate | undefined): string | undefined
}

/** Returns curl's exit code and error message if a file is missing or invalid. */
export function loadTlsConfig(
  process: Process,
  options: CurlOptions,
  host: string,
): TlsConfig | { readonly code: number; readonly text: string } {
  const min = options.has('tlsv1.3') ? 'TLSv1.3' : 'TLSv1.2'
  const max = `TLSv${options.value('tls-max') ?? 'default'}`
  const versions = defaultTlsVersions.filter((version) => version >= min && version <= max)
  if (versions.length === 0) {
    const text =
      options.has('tlsv1.2') || options.has('tlsv1.3')
        ? 'CURL_SSLVERSION_MAX incompatible with CURL_SSLVERSION'
        : 'TLS connect error: error:0A0000BF:SSL routines::no protocols available'
    return { code: 35, text }
  }
  const open = lazyReader(process.files)
  const caFile = options.value('cacert') ?? process.variables.get('CURL_CA_BUNDLE')
  if (caFile && !options.has('insecure') && loadCertificates(open(caFile)).length === 0) {
    return { code: 77, text: `error setting certificate file: ${caFile}` }
  }
  const verify: TlsConfig['verify'] = (certificate) =>
    verifyServerCertificate(process, certificate, host, caFile)?.text
  const certificatePath = options.value('cert')
  if (certificatePath === undefined) return { clientCertificate: undefined, verify, versions }
  const certificateFile = open(certificatePath)
  if (loadCertificates(certificateFile).length === 0) {
    const reason =
      certificateFile === undefined
        ? 'error:80000002:system library::No such file or directory'
        : 'error:0480006C:PEM routines::no start line'
    const text = `could not load PEM client certificate from ${certificatePath}, OpenSSL error ${reason}, (no key found, wrong passphrase, or wrong file format?)`
    return { code: 58, text }
  }
  const keyPath = options.value('key') ?? certificatePath
  const pair = loadKeyPair(certificateFile, open(keyPath))
  if (typeof pair !== 'string') return { clientCertificate: pair.certificate, verify, versions }
  return { code: 58, text: `unable to set private key file: '${keyPath}' type PEM` }
}

/** Adds the client's side of the handshake to a request. */
export function withTls(request: HttpRequest, tls: TlsConfig, isInsecure: boolean): HttpRequest {
  const acceptsServer = (certificate: Certificate) => isInsecure || !tls.verify(certificate)
  const negotiateTls = (versions: readonly string[]) => {
    tls.versions = tls.versions.filter((version) => versions.includes(version))
    return tls.versions.length > 0
  }
  return { ...request, clientCertificate: tls.clientCertificate, acceptsServer, negotiateTls }
}
