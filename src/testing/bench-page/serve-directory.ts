import { createServer } from 'node:http'
import { pageFiles } from '#hosts/command/page-files'

/** Serves a built page on a free loopback port. */
export function serveDirectory(
  directory: string,
): Promise<{ readonly origin: string; close(): void }> {
  const server = createServer(pageFiles(directory))
  return new Promise((resolve, reject) => {
    server.on('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const address = server.address()
      const port = typeof address === 'object' && address ? address.port : 0
      const close = () => {
        server.close()
        server.closeAllConnections()
      }
      resolve({ origin: `http://127.0.0.1:${port}`, close })
    })
  })
}
