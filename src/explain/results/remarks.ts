// What a result adds about entries that are `ok`.
import { originOf } from '../../lab/diagnosis/alarms'
import { traitsOf } from '../../lab/diagnosis/causes'
import { type Diagnosis, type Entry, entryOf } from '../../lab/diagnosis/diagnosis'
import { longText, remarksIn } from '../../lab/diagnosis/text'
import { groupBy } from '../../std/group-by'
import { jsonEqual } from '../../std/json-equal'
import type { ActionGroup } from './action-group'

/** Returns what the group's objects lack although they are `ok`, such as an external address. */
export function remarksOf({ changes }: ActionGroup, { entries }: Diagnosis): readonly string[] {
  return entries
    .filter(
      ({ id, state, cause }) =>
        state === 'ok' && cause && changes.has(id) && !traitsOf(cause).warns,
    )
    .map((one) =>
      longText(one, 0).replace(
        /(?<!uses )\b[Ii]t\b/,
        () => `${one.object?.kind} ${one.object?.name}`,
      ),
    )
}

/** Returns an entry for each source of a warning that the group's result states. */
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

/** Undefined unless the group has started an image whose program is unknown. */
export function standInText(
  { changes, earlier }: ActionGroup,
  { entries }: Diagnosis,
): string | undefined {
  const started = entries.filter(
    ({ id, standIn }) => standIn && changes.has(id) && standIn !== entryOf(earlier, id)?.standIn,
  )
  const images = new Set(started.map(({ standIn }) => standIn))
  if (images.size === 0) return undefined
  const which =
    images.size > 1
      ? `Stand-ins run in place of ${images.size} unknown images.`
      : `A stand-in runs in place of the unknown image ${[...images]}.`
  if (started.every(({ object }) => object?.kind.endsWith('Job'))) return which
  return `${which} A stand-in counts as working if requests reach it. The image's code doesn't run, so Kubarium can't see calls that are only there.`
}

/** Undefined unless one of the group's workloads has succeeded only because of a guess. */
export function guessedSuccessText(
  { changes, touched, earlier }: ActionGroup,
  { entries }: Diagnosis,
): string | undefined {
  const [first, ...others] = entries.filter(
    ({ id, skippedWork }) =>
      skippedWork &&
      (changes.has(id) || touched.has(id)) &&
      skippedWork !== entryOf(earlier, id)?.skippedWork,
  )
  if (!first) return undefined
  if (others[0])
    return `The success of ${others.length + 1} workloads is a guess, because some of their work isn't simulated.`
  const { object, skippedWork } = first
  return `The success of ${object?.kind} ${object?.name} is a guess, because ${skippedWork} isn't simulated.`
}
