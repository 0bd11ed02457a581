// The faults that the user has set in the lab. The diagnosis lacks those that harm nothing yet.

import { describeRegistry } from '#engine/lab/commands/registries'
import type { LabState } from '#engine/lab/state'
import { durationText } from '../../base/time'
import { etcdFaults } from '../machine/etcd'
import { splitText } from '../machine/split'

/** Returns a sentence for each. */
export function labFaults(lab: LabState): readonly string[] {
  const { registries = [], storage, split } = lab
  const delay = storage?.attachDelayMicros
  return [
    ...(split ? [`The network is split, so ${splitText(split)}.`] : []),
    ...etcdFaults(lab),
    ...registries.map((one) => `${describeRegistry(one).join(' ')}.`),
    ...(storage?.isFailing
      ? ["The storage API is failing, so disks can't be created or moved."]
      : []),
    ...(delay ? [`Attaching a disk takes ${durationText(delay)} longer.`] : []),
  ]
}
