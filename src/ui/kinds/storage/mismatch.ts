import type { DiskState, LabState } from '#engine/lab/state'
import type { Mismatch } from '../kind'
import { machinesByName } from '../machine/lookup'
import type { DiskItem } from './disks'

interface DiskMismatch extends Mismatch {
  /** The actual state in a few words, for the disk's card. */
  readonly brief: string
}

/** Returns a disk as the storage backend has it. Undefined if the backend has no such disk. */
export function backendDiskOf({ handle }: DiskItem, lab: LabState): DiskState | undefined {
  return lab.storage?.disks.find(({ id }) => id === handle)
}

/**
 * Compares a disk that the API reports as attached with its machine and the storage backend.
 * Undefined if they agree.
 */
export function diskMismatch(disk: DiskItem, lab: LabState): DiskMismatch | undefined {
  const { node, isAttached, tone } = disk
  if (!node || !isAttached) return undefined
  const reported = `The disk is attached to ${node}.`
  const actual = backendDiskOf(disk, lab)
  if (actual && actual.machine !== node) {
    const brief = actual.machine ? `Really on ${actual.machine}` : 'Really detached'
    return { reported, actual: `It is attached to ${actual.machine ?? 'no machine'}.`, brief }
  }
  const isOff = machinesByName(lab.machines).get(node)?.power === 'off'
  if (!isOff || tone !== 'green') return undefined
  const brief = `${node} is off`
  return { reported: disk.sentence, actual: `${brief}, so nothing uses the disk.`, brief }
}
