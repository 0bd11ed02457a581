import { mustQuantity, quantityValue } from '#engine/api/machinery/quantity'
import type { KubeObject } from '#engine/api/object'
import { classNameOf } from '#engine/api/storage/claims'
import { disksOf } from '../kinds/storage/disks'
import { subjectOfPath } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import { toneMark } from './workloads'

/** Builds a row for each claim, and for each volume without one, that passes `isListed`. */
export function diskRows(session: Session, isListed: (object: KubeObject) => boolean) {
  return disksOf(session)
    .get()
    .filter(({ object }) => isListed(object))
    .map(({ path, object, name, tone, brief, size, node, volume }) => ({
      id: path,
      subject: subjectOfPath(path),
      cells: [
        { text: name },
        { text: object.metadata.namespace ?? '–' },
        { mark: toneMark(tone, brief) },
        { text: node ?? '–' },
        { text: size, sort: quantityValue(mustQuantity(size || 0)) },
        { text: classNameOf(object) || '–' },
        { text: volume ?? '–' },
      ],
    }))
}
