import type { Deployment } from '../../../api/generated/apps-v1'
import { resourcePath } from '../../../api/object'
import { PODS } from '../../../api/resources'
import { selectorText } from '../../../api/tables/column'
import type { Task } from '../../../sim/task'
import { tableAcceptHeader } from '../../kubectl/commands/get/fetch'
import { TabWriter } from '../../kubectl/printers/tab-writer'
import { type TablePart, TablePrinter } from '../../kubectl/printers/table'
import type { HelmCall, HelmCommand } from '../call'
import { outputFlag, outputFormat, printOutput } from '../output'
import { revisionFlag } from '../release/flags'
import { formatRelease } from '../release/print'
import type { Release } from '../release/release'
import { readRelease } from '../release/storage'
import { buildTargets, pathOf } from '../release/targets'

export const status: HelmCommand = {
  name: 'status',
  short: "print a release's status, objects and notes",
  usage: 'RELEASE_NAME',
  args: [1, 1],
  flags: [outputFlag, revisionFlag],
  *run(call) {
    const release = yield* readRelease(call)
    if (outputFormat(call) !== 'table') {
      const info = { ...release.info, resources: yield* readResources(call, release) }
      return yield* printOutput(call, { ...release, info, chart: undefined, labels: undefined }, '')
    }
    const tables = yield* readResources<TablePart>(call, release, tableAcceptHeader)
    const sections = Object.entries(tables).map(([type, parts]) => {
      const printer = new TablePrinter({})
      return `==> ${type}\n${new TabWriter().text(parts.flatMap((part) => printer.lines(part)))}\n`
    })
    yield* call.print(formatRelease(release, { resources: sections.join('') }))
  },
}

const workloadKinds = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job']

/** Reads the release's objects that exist, and their pods, by a key such as `v1/Service`. */
function* readResources<T>(
  call: HelmCall,
  release: Release,
  accept?: string,
): Task<{ [type: string]: T[] }> {
  const resources: { [type: string]: T[] } = {}
  function* add(type: string, path: string, query = {}): Task<boolean> {
    const { status, body } = yield* call.client.send({ method: 'GET', path, query, accept })
    if (status === 200) resources[type] = [...(resources[type] ?? []), body as T]
    return status === 200
  }
  for (const target of yield* buildTargets(call, release.manifest)) {
    const { resource, namespace, name, object } = target
    const exists = name && (yield* add(`${resource.version}/${resource.kind}`, pathOf(target)))
    const matchLabels = (object as Deployment).spec?.selector?.matchLabels
    if (!exists || !matchLabels || !workloadKinds.includes(resource.kind)) continue
    const labelSelector = selectorText({ matchLabels }, '')
    yield* add('v1/Pod(related)', resourcePath(PODS, { namespace }), { labelSelector })
  }
  return resources
}
