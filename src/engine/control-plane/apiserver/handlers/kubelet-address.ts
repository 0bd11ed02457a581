import type { Node } from '../../../api/generated/core-v1'
import { notFoundStatus, unknownErrorStatus } from '../../../api/machinery/status'
import { kubeletPort } from '../../../client/kubelet-api'
import { storagePrefix } from '../storage/keys'
import type { Backend } from './backend'
import type { Parsed } from './parsed'

/** Returns the `ip:port` of a node's kubelet, like upstream's `NodeConnectionInfoGetter`. */
export function kubeletAddress({ cache }: Backend, nodeName: string): Parsed<string> {
  const node = cache.resource(storagePrefix('', 'nodes')).objects.get('', nodeName) as
    | Node
    | undefined
  if (!node) return { ok: false, status: notFoundStatus({ group: '', name: 'nodes' }, nodeName) }
  const { addresses = [], daemonEndpoints } = node.status
  const ip = addresses.find(({ type }) => type === 'InternalIP')?.address
  if (ip === undefined) {
    const status = unknownErrorStatus('no preferred addresses found; known addresses: []')
    return { ok: false, status }
  }
  return { ok: true, value: `${ip}:${daemonEndpoints?.kubeletEndpoint?.Port ?? kubeletPort}` }
}
