import type { Certificate } from '../../../api/pki/certificate'
import type { VerificationKey } from '../../../api/pki/jwt'
import type { PrivateKey } from '../../../api/pki/private-key'

/** The certificates that an API server reloads from their files while it runs. */
export interface ServerCertificates {
  /** `--tls-cert-file` */
  readonly serving: Certificate
  /** `--client-ca-file`. If it is empty, client certificates are ignored. */
  readonly clientCas: readonly Certificate[]
}

/** kube-apiserver's `BuiltInAuthenticationOptions`, and its serving certificate. */
export interface AuthenticationOptions {
  loadCertificates(): ServerCertificates
  /** `--anonymous-auth` */
  readonly allowsAnonymous: boolean
  /** `--enable-bootstrap-token-auth` */
  readonly allowsBootstrapTokens: boolean
  /** `--service-account-issuer` */
  readonly issuer: string
  /** `--api-audiences`: a token must be for one of them. */
  readonly audiences: readonly string[]
  /** `--service-account-signing-key-file` */
  readonly signingKey: PrivateKey
  /** `--service-account-key-file` */
  readonly verificationKeys: readonly VerificationKey[]
  /** `--service-account-max-token-expiration`, in seconds. Undefined if there is no limit. */
  readonly tokenLifetimeMax?: number | undefined
}
