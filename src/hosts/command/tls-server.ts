// Serves HTTP and HTTPS on one port. kubectl sends credentials only over TLS.
import type { Server as HttpServer, IncomingMessage } from 'node:http'
import { createServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer, type TLSSocket } from 'node:tls'
import type { ApiRequest } from '#engine/client/request'
import type { HostCertificates } from './host-certificates'

/** The content type of the first TLS record. No HTTP method starts with this byte. */
const tlsHandshake = 0x16
const firstByteTimeoutMs = 60_000
/**
 * Longer than the 90 s for which Go keeps an idle connection. If the server closed it first, a write
 * that is sent at that moment would fail with EOF, because Go retries only idempotent requests.
 */
const keepAliveTimeoutMs = 120_000

/** The TLS connections whose client presented the certificate of the printed kubeconfig. */
const adminSockets = new WeakSet<Socket>()

/** Returns a server that passes its connections to `http`, after a handshake if they start with one. */
export function withTls(http: HttpServer, { serving, admin }: HostCertificates): Server {
  http.keepAliveTimeout = keepAliveTimeoutMs
  // The simulated API server verifies client certificates, by its own CA and clock. The handshake
  // only proves that the client has the key.
  const options = { ...serving, requestCert: true, rejectUnauthorized: false }
  const tls = createTlsServer({ ...options, ALPNProtocols: ['http/1.1'] }, (socket) => {
    if (socket.getPeerX509Certificate()?.toString() === admin.cert) adminSockets.add(socket)
    http.emit('connection', socket)
    readThroughStream(socket)
  })
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
    const destroy = () => socket.destroy()
    socket.on('error', destroy).once('end', destroy).setTimeout(firstByteTimeoutMs, destroy)
    socket.once('data', (head) => {
      socket.off('end', destroy).setTimeout(0, destroy).pause().unshift(head)
      if (head[0] === tlsHandshake) tls.emit('connection', socket)
      else {
        http.emit('connection', socket)
        socket.resume()
      }
    })
  })
  // Node starts an HTTP server's request timeouts and its list of connections on this event.
  return server.on('listening', () => http.emit('listening')).on('close', () => http.close())
}

/**
 * Makes Node's HTTP parser read a socket as a stream, as it does once a `data` listener is added.
 * Reading directly, it receives TLS records while it is paused for a large response, and then closes
 * the connection with `HPE_PAUSED`.
 */
function readThroughStream(socket: Socket): void {
  const listener = () => {}
  socket.on('data', listener).off('data', listener)
}

/**
 * Returns a request's credentials for the simulated API server. With neither field, the request is
 * the admin's: over plain HTTP without a token, and with the printed kubeconfig.
 */
export function credentialsOf({
  socket,
  headers,
}: IncomingMessage): Pick<ApiRequest, 'token' | 'clientCertificate'> {
  // As in kube-apiserver, a valid client certificate takes precedence over a token.
  if (adminSockets.has(socket)) return {}
  const token = /^Bearer +(\S+)$/i.exec(headers.authorization ?? '')?.[1]
  if (!(socket as TLSSocket).encrypted) return { token }
  const certificate = (socket as TLSSocket).getPeerX509Certificate()
  return { token, clientCertificate: certificate?.toString() ?? '' }
}
