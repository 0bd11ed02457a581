// The mutual TLS handshake on etcd's ports, like Go's `crypto/tls`. Nothing is encrypted. Each
// message carries its sender's settings, and the receiver runs the checks of both sides.
import type { Certificate } from '../../api/pki/certificate'
import { verifyCertificate } from '../../api/pki/verify'
import type { Clock } from '../../sim/process'

/** A client's TLS settings. One object stands for all connections of one process. */
export interface ClientTls {
  /** The certificate whose key the client has. Undefined if it presents none. */
  readonly certificate?: Certificate | undefined
  /** The CAs that the client trusts. Undefined if it doesn't verify the server. */
  readonly authorities?: readonly Certificate[] | undefined
}

export interface ServerTls {
  readonly certificate: Certificate
  /** The CAs of which a client needs a certificate. Undefined if clients need none. */
  readonly authorities?: readonly Certificate[] | undefined
}

export interface HandshakeFailure {
  /** The error that a Go client reports. */
  readonly clientError: string
  /** The error that etcd logs. */
  readonly serverError: string
}

/** Accepts or refuses the connections to one port. */
export class TlsListener {
  readonly #clock: Clock
  /** The port's settings. Undefined if it serves plain HTTP. */
  readonly settings: ServerTls | undefined
  /** The latest handshake that failed, for the lab. Undefined if none has. */
  lastRejection: { readonly at: number; readonly error: string } | undefined
  /** The clients that have connected. A connection outlives the certificates that opened it. */
  readonly #connected = new WeakSet<ClientTls>()

  constructor(clock: Clock, settings: ServerTls | undefined) {
    this.#clock = clock
    this.settings = settings
  }

  /** Opens a client's connection to `host`, unless it is open. Undefined on success. */
  accept(client: ClientTls | undefined, host: string): HandshakeFailure | undefined {
    if (client && this.#connected.has(client)) return undefined
    const failure = this.check(client, host)
    if (failure) this.lastRejection = { at: this.#clock.monotonic(), error: failure.serverError }
    if (client && !failure) this.#connected.add(client)
    return failure
  }

  /** Like `accept`, but opens no connection. `client` is undefined for plain HTTP. */
  check(client: ClientTls | undefined, host: string): HandshakeFailure | undefined {
    const server = this.settings
    if (client && this.#connected.has(client)) return undefined
    if (!server || !client) return server || client ? protocolMismatch(!server) : undefined
    const now = this.#clock.wall()
    const roots = client.authorities
    const error =
      roots && verifyCertificate(server.certificate, { roots, now, host, usage: 'server auth' })
    if (!error) return checkClient(client.certificate, server.authorities, now)
    return {
      clientError: `transport: authentication handshake failed: tls: failed to verify certificate: ${error.message}`,
      serverError: 'remote error: tls: bad certificate',
    }
  }
}

function protocolMismatch(isServerPlain: boolean): HandshakeFailure {
  const serverError = 'tls: first record does not look like a TLS handshake'
  const clientError = isServerPlain
    ? 'transport: authentication handshake failed: EOF'
    : 'error reading server preface: EOF'
  return { clientError, serverError }
}

function checkClient(
  certificate: Certificate | undefined,
  roots: readonly Certificate[] | undefined,
  now: number,
): HandshakeFailure | undefined {
  if (!roots) return undefined
  const refuse = (alert: string, serverError: string) => ({
    clientError: `error reading server preface: remote error: tls: ${alert}`,
    serverError,
  })
  if (!certificate)
    return refuse('certificate required', "tls: client didn't provide a certificate")
  const error = verifyCertificate(certificate, { roots, now, usage: 'client auth' })
  if (!error) return undefined
  const alerts: { readonly [reason: string]: string } = {
    'unknown-authority': 'unknown certificate authority',
    expired: 'expired certificate',
    'not-yet-valid': 'expired certificate',
  }
  const alert = alerts[error.reason] ?? 'bad certificate'
  return refuse(alert, `tls: failed to verify certificate: ${error.message}`)
}
