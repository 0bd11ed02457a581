// Writes a record into each store before a fault, and reads it afterwards, with `kubectl exec`.
import type { Pod } from '#engine/api/generated/core-v1'
import { seconds } from '#engine/sim/time'
import { formatCommandLine } from '#engine/std/command-line'
import type { DataLoss, DataStore } from '../../databases'
import type { AppObjects } from '../app-objects'
import type { TrialHost } from '../host'
import type { PodHistory } from '../pod-history'
import { type DataPlan, planRecords, unchecked } from './plan'

/** The experiment's own shell may still be blocked by a drain. */
const session = 'what-if-data'
/** Without a probe, a database is Ready before it accepts connections. */
const connectAttemptsMax = 20
const connectInterval = seconds(3)
const notListening = /Connection refused|ECONNREFUSED|Can't connect|starting up/

export const serverStatusOf = ({ status }: Pod, { container }: DataStore) =>
  status?.containerStatuses?.find(({ name }) => name === container)

/** Returns all stores of a running app. It uses only recorded inputs, so a replay has the records. */
export async function writeRecords(
  host: TrialHost,
  objects: AppObjects,
): Promise<readonly DataStore[]> {
  const { sim, spec } = host.cluster
  // The time keeps the record of an earlier call from counting.
  const value = `written-at-${sim.now}`
  const stores: DataStore[] = []
  for (const plan of planRecords({ objects, value, isCopy: spec.nodes !== undefined }))
    stores.push(await writeRecord(host, plan))
  return stores
}

async function writeRecord(host: TrialHost, { store, writes = [] }: DataPlan): Promise<DataStore> {
  let result = store
  for (const { pod, value, choices, loss } of writes) {
    const { state, containerID: containerId } = serverStatusOf(pod, store) ?? {}
    if (!state?.running) continue
    for (const { record, write, read: script } of choices) {
      const output = await exec(host, { pod, store }, `${write} && ${script}`)
      if (!output?.includes(value)) continue
      const checks = [...(result.checks ?? []), { script, value, containerId, loss }]
      result = { ...store, record, checks }
      break
    }
  }
  return result.record || writes.length === 0
    ? result
    : unchecked(store, 'no record could be written')
}

/** May run the clock. `unread` has the workloads whose record is known to be neither lost nor kept. */
export async function readRecords(
  host: TrialHost,
  stores: readonly DataStore[],
  pods: PodHistory,
): Promise<{ losses: readonly DataLoss[]; unread: readonly string[] }> {
  const losses: DataLoss[] = []
  const unread: string[] = []
  for (const store of stores) {
    const { workload, checks = [] } = store
    const all = pods.of(workload)
    const running = all
      .filter((one) => !one.deletion && !pods.isDead(one))
      .filter(({ pod }) => serverStatusOf(pod, store)?.state?.running)
    const ids = running.map(({ pod }) => serverStatusOf(pod, store)?.containerID)
    const moved = checks.filter(({ containerId }) => !ids.includes(containerId))
    if (!moved[0]) continue
    const outputs: (string | undefined)[] = []
    for (const { pod } of running) outputs.push(await exec(host, { pod, store }, moved[0].script))
    const missing = moved.find(({ value }) => !outputs.some((output) => output?.includes(value)))
    if (!missing) continue
    const isWhole = running.length >= all.filter(({ createdAt }) => createdAt === undefined).length
    if (isWhole && !outputs.includes(undefined)) losses.push(missing.loss)
    else unread.push(workload)
  }
  return { losses, unread }
}

/** Returns the output of a script in a store's container. Undefined if it fails. */
async function exec(
  host: TrialHost,
  { pod, store }: { pod: Pod; store: DataStore },
  script: string,
) {
  const { namespace, name } = pod.metadata
  const command = formatCommandLine(['sh', '-c', script])
  const line = `kubectl exec -n ${namespace} ${name} -c ${store.container} -- ${command}`
  for (let attempt = 0; attempt < connectAttemptsMax; attempt++) {
    const [result] = await host.lab.command([{ type: 'typeLine', session, line, within: '20s' }])
    const typed = result?.ok ? result.typed : undefined
    if (typed?.exitCode === 0) return typed.stdout
    if (!typed) await host.lab.command([{ type: 'closeShell', session }])
    if (!notListening.test(typed?.stderr ?? '')) break
    await host.runFor(connectInterval)
  }
  return undefined
}
