import { type AddressInfo, isIPv6, type Server } from 'node:net'

const notOwnAddress = "it isn't an address of this computer: --host 0.0.0.0 listens on all of them"
const adviceByCode: { readonly [code: string]: string } = {
  EADDRINUSE: 'something else uses this port: choose another with --port, or any with --port 0',
  EACCES: 'permission denied: choose a port above 1023 with --port',
  EADDRNOTAVAIL: notOwnAddress,
  EAI_AGAIN: notOwnAddress,
  ENOTFOUND: notOwnAddress,
}

/** Formats `host:port`, with brackets around an IPv6 address, like Go's `net.JoinHostPort`. */
export function joinHostPort(host: string, port: number): string {
  return isIPv6(host) ? `[${host}]:${port}` : `${host}:${port}`
}

/** Listens, on loopback by default, and returns the URL. Exits with 1 if the server can't listen. */
export function listen(server: Server, port: number, host = '127.0.0.1'): Promise<string> {
  return new Promise((resolve) => {
    server.on('error', (error: NodeJS.ErrnoException) => {
      if (server.listening) {
        console.error(`cannot accept a connection: ${error.message}`)
        return
      }
      const reason = adviceByCode[error.code ?? ''] ?? error.message
      console.error(`cannot listen on ${joinHostPort(host, port)}: ${reason}`)
      process.exit(1)
    })
    server.listen(port, host, () => {
      resolve(`http://${joinHostPort(host, (server.address() as AddressInfo).port)}`)
    })
  })
}
