// The rules for the CSI driver's disks. They compare the backend and the machines with the API.
import type {
  Event,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
} from '#engine/api/generated/core-v1'
import type { VolumeAttachment } from '#engine/api/generated/storage-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { mustQuantity, quantityValue } from '#engine/api/machinery/quantity'
import { type KubeObject, keyOf } from '#engine/api/object'
import { claimKeysOf, requestedBytes } from '#engine/api/storage/claims'
import type { Cluster } from '#engine/cluster/cluster'
import type { DiskState } from '#engine/lab/state'
import type { BlockDevice } from '#engine/userland/files/block-device'
import type { InvariantReporter } from './reporter'
import { runtimeOf, runtimePods } from './runtime-rules'

/** The file on a disk to which a workload appends one record per line. */
export const recordFile = 'records'
/** The line that a workload logs after it has synced a record: `synced CLAIM RECORD`. */
const syncedLine = /^synced (\S+) (\S+)$/

const disksOf = (cluster: Cluster): readonly DiskState[] => cluster.storage?.state().disks ?? []

/** Checks ST1, and ST2 for the workloads in the namespace `default` that log their synced records. */
export class DiskRules {
  readonly #reporter: InvariantReporter
  readonly #cluster: Cluster
  /** The synced records of each claim, by the claim's name. */
  readonly #synced = new Map<string, Set<string>>()
  /** The machine that each disk was last attached to, by the disk's id. */
  readonly #holders = new Map<string, string>()

  constructor(reporter: InvariantReporter, cluster: Cluster) {
    this.#reporter = reporter
    this.#cluster = cluster
  }

  /** The number of synced records so far, by the claim's name. */
  recordCounts(): ReadonlyMap<string, number> {
    return new Map([...this.#synced].map(([claim, records]) => [claim, records.size]))
  }

  /** Reads the workloads' logs. Call it before any fault that could destroy a log. */
  collectRecords(): void {
    for (const [machine, , { sandboxes, containers }] of runtimePods(this.#cluster.sim)) {
      if (sandboxes[0]?.config.namespace !== 'default') continue
      const lines = containers.flatMap(({ id }) => runtimeOf(machine)?.logs(id) ?? [])
      for (const { text } of lines) {
        const [, claim, record] = syncedLine.exec(text) ?? []
        if (!claim || !record) continue
        this.#synced.set(claim, (this.#synced.get(claim) ?? new Set()).add(record))
      }
    }
  }

  check(): void {
    this.collectRecords()
    const disks = disksOf(this.#cluster)
    for (const disk of disks) {
      this.#checkWriters(disk)
      this.#countMove(disk)
    }
    for (const [claim, records] of this.#synced) {
      const disk = disks.find((each) => each.claim === `default/${claim}`)
      const file = disk && this.#device(disk).fileSystem?.tree.node([recordFile])
      const stored = new Set(file?.type === 'file' ? file.content.split('\n') : [])
      const lost = [...records].filter((record) => !stored.has(record))
      const message = () => `${claim} lost ${lost.length} synced records, such as ${lost[0]}`
      this.#reporter.assert(lost.length === 0, 'ST2', message)
    }
  }

  #device({ id }: DiskState): BlockDevice {
    return this.#cluster.storage?.backend?.device(id) as BlockDevice
  }

  #checkWriters(disk: DiskState): void {
    const periods = this.#device(disk).writePeriods
    for (const [index, later] of periods.entries()) {
      const earlier = periods.slice(0, index).find(({ lastAt }) => lastAt > later.firstAt)
      const message = () => `${earlier?.machine} and ${later.machine} both wrote to ${disk.claim}`
      this.#reporter.assert(!earlier, 'ST1', message)
    }
  }

  #countMove({ id, phase, machine }: DiskState): void {
    if (phase !== 'attached' || !machine) return
    const previous = this.#holders.get(id) ?? machine
    this.#holders.set(id, machine)
    if (previous === machine) return
    this.#reporter.sometimes('a disk moved to another machine')
    const old = this.#cluster.machine(previous)
    if (old?.power === 'off') this.#reporter.sometimes('a disk was taken from a dead machine')
    const isCutOff =
      old && this.#cluster.sim.machines.some((to) => old.sim.links.fault(old, to)?.cut)
    if (isCutOff && old.power === 'on') {
      this.#reporter.sometimes('a disk was taken from an isolated machine')
    }
  }
}

/**
 * Returns the violations of ST3 to ST5, each prefixed with its rule. `everCreated` has the names
 * of all PersistentVolumes that have existed.
 */
export function storageFindings(cluster: Cluster, everCreated: ReadonlySet<string>): string[] {
  const objects = cluster.objects()
  const all = <T extends KubeObject>(kind: string) => objects.filter((o) => o.kind === kind) as T[]
  const pods = all<Pod>('Pod').filter((pod) => claimKeysOf(pod).length > 0)
  const claims = all<PersistentVolumeClaim>('PersistentVolumeClaim')
  const volumes = all<PersistentVolume>('PersistentVolume')
  const attachments = all<VolumeAttachment>('VolumeAttachment')
  const findings: string[] = []
  for (const pod of pods) {
    if (isReady(pod) && !pod.metadata.deletionTimestamp) continue
    const { name, uid } = pod.metadata
    const warnings = all<Event>('Event')
      .filter(({ type, involvedObject }) => type === 'Warning' && involvedObject.uid === uid)
      .map(({ message }) => message)
    findings.push(`ST3: pod ${name} on ${pod.spec.nodeName} is not ready [${warnings.join(' | ')}]`)
  }
  for (const claim of claims) {
    const isUsed = pods.some((pod) => claimKeysOf(pod).includes(keyOf(claim)))
    const capacity = quantityValue(mustQuantity(claim.status?.capacity?.storage ?? 0))
    if (claim.metadata.deletionTimestamp) findings.push(`ST3: ${keyOf(claim)} is terminating`)
    if (isUsed && capacity < requestedBytes(claim))
      findings.push(`ST3: ${keyOf(claim)} is too small`)
  }
  for (const { name, claim, machine, phase } of disksOf(cluster)) {
    const wanted = pods.find((pod) => claimKeysOf(pod).includes(claim))?.spec.nodeName
    const volume = volumes.find(({ metadata }) => metadata.name === name)
    if (!volume) {
      if (everCreated.has(name)) findings.push(`ST5: the disk of ${claim} outlived its volume`)
      continue
    }
    const nodes = attachments
      .filter(({ spec }) => spec.source.persistentVolumeName === name)
      .map(({ spec, status }) => `${spec.nodeName}${status?.attached ? '' : ' (not attached)'}`)
    const isSettled = phase === 'attached' || phase === 'available'
    if (isSettled && machine === wanted && nodes.join() === (wanted ?? '')) continue
    const actual = `is ${phase} on ${machine}, with VolumeAttachments for [${nodes}]`
    findings.push(`ST4: the disk of ${claim} is needed on ${wanted}, and ${actual}`)
  }
  for (const { metadata, status } of volumes) {
    if (status?.phase !== 'Bound') findings.push(`ST5: ${metadata.name} is ${status?.phase}`)
  }
  return findings
}
