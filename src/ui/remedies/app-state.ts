// Gives the rules for remedies the objects that the page has loaded.
import type { Pod } from '#engine/api/generated/core-v1'
import { resourcePath } from '#engine/api/object'
import { PODS } from '#engine/api/resources'
import { containerStatusesOf } from '#engine/api/workloads/pod-containers'
import { needsFiles } from '#engine/import-export/remedies/inputs'
import type { AppState } from '#engine/import-export/remedies/obstacle'
import { accessKeyOf } from '../session/objects/kind-access'
import { reflectOtherKinds } from '../session/objects/other-kinds'
import { ObjectTable } from '../session/objects/table'
import type { Session } from '../session/owners/session'
import { perSession } from '../session/owners/stores'
import { MutableSource } from '../session/sources/mutable-source'
import { lastApplyOf } from '../session/work/last-apply'

const LOG_LINES = 40
/** The kinds that the page lists last. Without them, every class and account would seem missing. */
const LATE_KINDS = [
  { group: 'networking.k8s.io', kind: 'IngressClass' },
  { group: 'storage.k8s.io', kind: 'StorageClass' },
  { group: 'storage.k8s.io', kind: 'CSIDriver' },
  { group: '', kind: 'PersistentVolume' },
  { group: '', kind: 'ServiceAccount' },
].map(accessKeyOf)

export const appStateOf = perSession((session) => {
  const { cluster, engine, spec } = session
  const { leases: _leases, endpointSlices: _slices, ...rest } = cluster
  const tables = Object.values<unknown>(rest).filter((table) => table instanceof ObjectTable)
  const lastApply = lastApplyOf(session)
  /** The log of each container's latest crash, by the pod's UID and the container's name. */
  const logs = new Map<string, { readonly run: string; text?: string }>()
  const logCount = new MutableSource(0)
  reflectOtherKinds(session)
  const files = new MutableSource<AppState['files']>(undefined)
  const loadFiles = () => {
    const isNeeded = needsFiles(lastApply.get()?.errors ?? '')
    files.set(isNeeded ? undefined : new Map())
    // An inspection fails only when the session has ended.
    if (isNeeded)
      readFiles(session).then(
        (texts) => files.set(texts),
        () => {},
      )
  }
  lastApply.subscribe(loadFiles)
  loadFiles()

  const crashLog = (pod: Pod, container: string) => {
    const id = `${pod.metadata.uid} ${container}`
    const { restartCount, state } =
      containerStatusesOf(pod).find(({ name }) => name === container) ?? {}
    // Once a run has ended, the kubelet removes the log of the previous one.
    const previous = `${state?.running !== undefined}`
    const run = `${restartCount} ${previous}`
    const known = logs.get(id)
    if (known?.run === run) return known.text
    const entry = { ...known, run }
    logs.set(id, entry)
    const path = `${resourcePath(PODS, pod.metadata)}/log`
    const query = { container, previous, tailLines: `${LOG_LINES}` }
    // The request fails only when the session has ended.
    engine.transport.send<string>({ method: 'GET', path, query }).then(
      ({ status, body }) => {
        if (status === 200 && typeof body === 'string' && body !== '') entry.text = body
        logCount.set(logCount.get() + 1)
      },
      () => {},
    )
    return entry.text
  }

  return {
    sources: [...tables, lastApply, files, logCount, cluster.listedKinds],
    /** Undefined until the page has listed every kind that the rules need. */
    read(): AppState | undefined {
      const listed = cluster.listedKinds.get()
      if (!cluster.isListed() || !LATE_KINDS.every((kind) => listed.includes(kind)))
        return undefined
      const objects = tables.flatMap((table) => table.all())
      return { spec, objects, lastApply: lastApply.get(), files: files.get(), crashLog }
    },
  }
})

async function readFiles({ engine: { lab } }: Session): Promise<AppState['files']> {
  const found = await lab.inspect({ kind: 'charts' })
  const files = found?.kind === 'charts' ? found.charts.flatMap((chart) => chart.files) : []
  const texts = files.map(async ({ path }) => {
    const file = await lab.inspect({ kind: 'fileText', path })
    return [path, file?.kind === 'fileText' ? file.text : ''] as const
  })
  return new Map(await Promise.all(texts))
}
