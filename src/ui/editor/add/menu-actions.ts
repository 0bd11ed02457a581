// Arranges the offers of a file and its objects as the menu Add.

import { referencesOf } from '#engine/explain/references/references'
import { groupBy } from '#engine/std/group-by'
import type { Offer } from '#manifest/additions/addition'
import { hasOffers, offersFor } from '#manifest/additions/offers'
import type { MenuAction } from '../../commands/action-popover'
import type { ParsedFile } from './read-file'

type Section = MenuAction['section']
type Run = (offer: Offer) => void

/** More objects than this share one submenu. */
const OTHER_OBJECTS_MAX = 3
/** Beside an object's additions, only this many of the file's have a row of their own. */
const FILE_ROWS_MAX = 2

/** `list` runs when the submenu opens, because a large file has additions for hundreds of objects. */
const submenuOf = (label: string, section: Section, list: () => readonly MenuAction[]) => ({
  id: `submenu ${label}`,
  label,
  section,
  children: () => list().map((child): MenuAction => ({ ...child, section: 'more' })),
  run() {},
})

export function actionsOf(offers: readonly Offer[], section: Section, run: Run): MenuAction[] {
  const toAction = (offer: Offer): MenuAction => ({
    id: `${offer.id} ${offer.variant ?? ''}`,
    label: offer.label,
    section,
    disabled: offer.disabled,
    addition: { id: offer.id, term: offer.term },
    run: () => run(offer),
  })
  return [...groupBy(offers, (offer) => offer.submenu ?? offer)].map(([key, members]) =>
    typeof key === 'string' ? submenuOf(key, section, () => members.map(toAction)) : toAction(key),
  )
}

/**
 * Returns the index of the object at a line. If that has no offers, it is the workload that uses it, or
 * else the nearest object with offers.
 */
function targetAt({ app, drafts }: ParsedFile, line: number): number | undefined {
  const own = drafts.findLastIndex(({ lines }) => lines!.first <= line)
  const { kind, metadata } = app.file[own] ?? {}
  const usesOwn = (index: number) =>
    [...referencesOf(app.file[index]!)].some(
      (one) => 'type' in one && one.type === kind && one.name === metadata?.name,
    )
  const targets = [...app.file.keys()].filter((index) => hasOffers(app.file[index]!))
  if (targets.includes(own)) return own
  return targets.find(usesOwn) ?? targets.findLast((index) => index < own) ?? targets[0]
}

/** The additions for the object at the cursor, then for the file's other objects, then new objects. */
export function cursorActions(file: ParsedFile, line: number, run: Run): readonly MenuAction[] {
  const { app } = file
  const target = targetAt(file, line)
  const fileSection = { heading: 'Add to the file' }
  const forFile = actionsOf(offersFor(app), fileSection, run)
  if (target === undefined) return forFile
  const titleOf = (index: number) => `${app.file[index]!.kind} ${app.file[index]!.metadata.name}`
  const otherSection = { heading: 'Add to another object' }
  const others = app.file.flatMap((object, index) => {
    if (index === target || !hasOffers(object)) return []
    const list = () => actionsOf(offersFor(app, index), 'more', run)
    return { ...submenuOf(titleOf(index), otherSection, list), id: `object ${index}` }
  })
  return [
    ...actionsOf(offersFor(app, target), { heading: `Add to ${titleOf(target)}` }, run),
    ...(others.length > OTHER_OBJECTS_MAX
      ? [submenuOf('Choose the object', otherSection, () => others)]
      : others),
    ...forFile.slice(0, FILE_ROWS_MAX),
    submenuOf('Other objects', fileSection, () => forFile.slice(FILE_ROWS_MAX)),
  ]
}
