import fs from 'node:fs'
import type { AddressInfo } from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { defaultSpec } from '#engine/lab/spec/spec'
import { loadHostCertificates } from '#hosts/command/host-certificates'
import { createHttpApi } from '#hosts/command/http-api'
import { writeKubeconfig } from '#hosts/command/kubeconfig'
import { withTls } from '#hosts/command/tls-server'
import { Engine } from '#hosts/worker/engine'

export interface ServedTestCluster {
  readonly port: number
  /** The path of the kubeconfig that `kubarium serve` would print. */
  readonly kubeconfig: string
  readonly session: Engine
  close(): Promise<void>
}

/** Boots a cluster with one master, and serves it over HTTP and HTTPS on a free loopback port. */
export async function serveCluster({ workers = 0 } = {}): Promise<ServedTestCluster> {
  const spec = { ...defaultSpec, masters: 1, workers }
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const session = new Engine({ spec, speed: 'max', onFailure })
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-'))
  const certificates = await loadHostCertificates(directory)
  const http = createHttpApi(session)
  const server = withTls(http, certificates)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  if (!(await session.booted)) throw new Error('the cluster did not boot')
  await session.command([{ type: 'speed', speed: 60 }])
  const { port } = server.address() as AddressInfo
  return {
    port,
    kubeconfig: writeKubeconfig(`http://127.0.0.1:${port}`, certificates, directory),
    session,
    async close() {
      session.close()
      http.closeAllConnections()
      fs.rmSync(directory, { recursive: true })
      await new Promise((resolve) => server.close(resolve))
    },
  }
}
