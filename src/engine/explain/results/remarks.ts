// The remarks and warnings that a result adds about objects that work, such as a Service without an external address.
import { originOf } from '../../lab/diagnosis/alarms'
import { traitsOf } from '../../lab/diagnosis/causes'
import { type Diagnosis, type Entry, entryOf } from '../../lab/diagnosis/diagnosis'
import { namedText, remarksIn } from '../../lab/diagnosis/text'
import { groupBy } from '../../std/group-by'
import { jsonEqual } from '../../std/json-equal'
import type { MaybeStatement, Statement } from '../statements/statement'
import type { ActionGroup } from './action-group'

/** Returns what the group's objects lack although they are `ok`, such as an external address. */
export function remarksOf(group: ActionGroup, diagnosis: Diagnosis): readonly Statement[] {
  const ids = new Set([...group.changes.keys(), ...group.churn.unreplacedIds])
  return diagnosis.entries
    .filter(
      ({ id, state, cause }) => state === 'ok' && cause && ids.has(id) && !traitsOf(cause).warns,
    )
    .map((entry) => ({ kind: 'remark', entry, text: namedText(entry, 0, diagnosis) }))
}

/** Returns the diagnosis's warnings that the action's result should show, one for each machine or field at fault. */
export function warningsOf(
  { earlier, touched }: ActionGroup,
  { entries }: Diagnosis,
): readonly Entry[] {
  const isNews = ({ id, cause }: Entry) =>
    traitsOf(cause).warns === 'always' ||
    (traitsOf(cause).warns === 'whenTouched' && touched.has(id)) ||
    !remarksIn(entryOf(earlier, id)).some((one) => jsonEqual(cause, one.cause))
  const found = entries.flatMap(remarksIn).filter(({ cause }) => traitsOf(cause).warns)
  return [...groupBy(found, originOf).values()]
    .map((same) => same.find(({ type }) => type === 'machine') ?? (same[0] as Entry))
    .filter(isNews)
}

const subjectsOf = (entries: readonly Entry[]) => entries.flatMap(({ object }) => object ?? [])

/** Returns the images for which the entries' workloads run stand-ins. */
export const standInImagesOf = (entries: readonly (Entry | undefined)[]): readonly string[] => [
  ...new Set(entries.flatMap((entry) => entry?.standIn ?? [])),
]

/** Reports that a stand-in runs in place of an unknown image that the action started. Undefined if none does. */
export function standInsOf(
  { changes, earlier }: ActionGroup,
  { entries }: Diagnosis,
): MaybeStatement {
  const started = entries.filter(
    ({ id, standIn }) => standIn && changes.has(id) && standIn !== entryOf(earlier, id)?.standIn,
  )
  const images = standInImagesOf(started)
  const serves = started.some(({ object }) => !object?.kind.endsWith('Job'))
  return images[0] && { kind: 'standIns', workloads: subjectsOf(started), images, serves }
}

/** Reports that a workload succeeded only because its work, such as `pg_dump`, was skipped. Undefined if none did. */
export function guessedSuccessOf(
  { changes, touched, earlier }: ActionGroup,
  { entries }: Diagnosis,
): MaybeStatement {
  const guessed = entries.filter(
    ({ id, skippedWork }) =>
      skippedWork &&
      (changes.has(id) || touched.has(id)) &&
      skippedWork !== entryOf(earlier, id)?.skippedWork,
  )
  const work = guessed[0]?.skippedWork
  return work && { kind: 'guessedSuccess', workloads: subjectsOf(guessed), work }
}
