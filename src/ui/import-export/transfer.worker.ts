// The Web Worker behind `TransferClient`.
import type { KubeObject } from '#engine/api/object'
import { planCopy } from '#engine/import-export/copy/plan-copy'
import { copyNamespaces } from '#engine/import-export/copy/sources'
import { exportManifests } from '#engine/import-export/export/export-manifests'
import { decodeText } from '#engine/std/decode-text'
import { toYaml } from '#manifest/write/to-yaml'
import { parseDump } from './copy/parse-dump'
import type { TransferCalls, TransferRequest, TransferResponse } from './worker-protocol'

/** The objects of the cluster to copy. */
const source: KubeObject[] = []

function add(objects: readonly KubeObject[]): void {
  for (const object of objects) source.push(object)
}

const respond = (response: TransferResponse) => self.postMessage(response)

const callsFor = (id: number): TransferCalls => ({
  export: (objects) =>
    exportManifests(objects).map((manifest) => ({ manifest, yaml: toYaml(manifest) })),
  add,
  addFile(bytes) {
    const decoded = decodeText(bytes)
    if ('reason' in decoded) throw new Error(decoded.reason)
    add(parseDump(decoded.text, (fraction) => respond({ id, type: 'progress', fraction })))
  },
  namespaces: () => copyNamespaces(source),
  plan: (options) => planCopy(source, options),
})

self.onmessage = ({ data: { id, name, argument } }: MessageEvent<TransferRequest>) => {
  try {
    respond({ id, type: 'result', result: callsFor(id)[name](argument as never) })
  } catch (error) {
    respond({ id, type: 'error', message: error instanceof Error ? error.message : String(error) })
  }
}
