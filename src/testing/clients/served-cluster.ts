import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Session } from '../../hosts/engine/session'
import { createHttpApi } from '../../hosts/server/http-api'
import { defaultSpec } from '../../lab/spec'

export interface ServedTestCluster {
  readonly port: number
  readonly session: Session
  close(): Promise<void>
}

/** Boots a cluster with one master, and serves it over real HTTP on a free loopback port. */
export async function serveCluster({ workers = 0 } = {}): Promise<ServedTestCluster> {
  const spec = { ...defaultSpec, masters: 1, workers }
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const session = new Session({ spec, speed: 'max', onFailure })
  const server: Server = createHttpApi(session)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  if (!(await session.booted)) throw new Error('the cluster did not boot')
  await session.command([{ type: 'speed', speed: 60 }])
  return {
    port: (server.address() as AddressInfo).port,
    session,
    async close() {
      session.close()
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
    },
  }
}
