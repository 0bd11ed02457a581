import { once } from 'node:events'
import { type AddressInfo, connect, isIPv6, type Server } from 'node:net'
import os from 'node:os'

const notOwnAddress = "it isn't an address of this computer: --host 0.0.0.0 listens on all of them"
const adviceByCode: { readonly [code: string]: string } = {
  EADDRINUSE: 'something else uses this port: choose another with --port, or any with --port 0',
  EACCES: 'the system reserves this port: choose another with --port, or any with --port 0',
  EADDRNOTAVAIL: notOwnAddress,
  EAI_AGAIN: notOwnAddress,
  ENOTFOUND: notOwnAddress,
}

/** Formats `host:port`, with brackets around an IPv6 address, like Go's `net.JoinHostPort`. */
export function joinHostPort(host: string, port: number): string {
  return isIPv6(host) ? `[${host}]:${port}` : `${host}:${port}`
}

/** A firewall may drop the probe of a free port, instead of refusing it. */
const probeTimeoutMs = 1000

/**
 * Whether a server on this computer already answers at this address. On Windows and macOS, 0.0.0.0
 * and 127.0.0.1 can be bound to one port by two programs, and the first then loses some of its users.
 */
export async function isPortTaken(port: number, host: string): Promise<boolean> {
  const address = ['0.0.0.0', '::', 'localhost'].includes(host) ? '127.0.0.1' : host
  const own = Object.values(os.networkInterfaces()).flat()
  if (port === 0 || !own.some((info) => info?.address === address)) return false
  const socket = connect(port, address)
  const isConnected = await once(socket, 'connect', { signal: AbortSignal.timeout(probeTimeoutMs) })
    .then(() => true)
    .catch(() => false)
  socket.destroy()
  return isConnected
}

/** Listens, on loopback by default, and returns the URL. Exits with 1 if the server can't listen. */
export async function listen(server: Server, port: number, host = '127.0.0.1'): Promise<string> {
  const fail = (reason: string | undefined) => {
    console.error(`cannot listen on ${joinHostPort(host, port)}: ${reason}`)
    process.exit(1)
  }
  if (await isPortTaken(port, host)) fail(adviceByCode.EADDRINUSE)
  return new Promise((resolve) => {
    server.on('error', (error: NodeJS.ErrnoException) => {
      if (server.listening) console.error(`cannot accept a connection: ${error.message}`)
      else fail(adviceByCode[error.code ?? ''] ?? error.message)
    })
    server.listen(port, host, () => {
      resolve(`http://${joinHostPort(host, (server.address() as AddressInfo).port)}`)
    })
  })
}
