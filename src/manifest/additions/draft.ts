// An addition wraps values in `tabStop` and `noted` inside its objects. `planOf` unwraps them and records their paths.
import type { KubeObject } from '#engine/api/object'
import { isPlainObject } from '#engine/std/plain-object'
import type { FieldEdit, FieldPlace, Offer, Plan, PlanPath, TabStop } from './addition'

/** A value that the user may change. All places that hold the same instance change together. */
export class Editable<T extends string | number = string> {
  readonly value: T
  readonly isUnknown: boolean

  constructor(value: T, isUnknown: boolean) {
    this.value = value
    this.isUnknown = isUnknown
  }
}

class Noted {
  readonly text: string
  readonly value: unknown

  constructor(text: string, value: unknown) {
    this.text = text
    this.value = value
  }
}

export type EditableText = string | Editable

export const tabStop = <T extends string | number>(value: T) => new Editable(value, false)
/** A placeholder for what only the user knows. */
export const unknown = <T extends string | number>(value: T) => new Editable(value, true)
/** Gives a value a note, of at most eight words. */
export const noted = (text: string, value: unknown): object => new Noted(text, value)

/** A `Plan` whose values may still be wrapped in `tabStop` or `noted`. Fields that are undefined are left out. */
export interface DraftObject extends Pick<Plan, 'after' | 'summary'> {
  readonly fields?: Plan['fields']
  readonly objects?: readonly object[]
  /** Whether the tab stops of `fields` come before those of `objects`, and so are in view first. */
  readonly beginsWithFields?: boolean
  readonly warnings?: readonly (string | false | undefined)[]
}

/** An entry of the menu, before it has a plan. */
export interface AdditionEntry extends Omit<Offer, 'plan' | 'kindNames' | 'disabled'> {
  readonly kinds?: readonly string[]
  readonly disabled?: string | false | undefined
  /** Called only if the entry isn't disabled. */
  draft(): DraftObject
}

type Visitor = (mark: Editable | Noted, path: PlanPath) => void

function unmark(value: unknown, path: PlanPath, visit: Visitor): unknown {
  if (value instanceof Editable || value instanceof Noted) {
    visit(value, path)
    return unmark(value.value, path, visit)
  }
  if (Array.isArray(value)) return value.map((item, at) => unmark(item, [...path, at], visit))
  if (!isPlainObject(value)) return value
  const fields = Object.entries(value).filter(([, field]) => field !== undefined)
  return Object.fromEntries(fields.map(([key, one]) => [key, unmark(one, [...path, key], visit)]))
}

/** Returns a value without its tab stops and notes. */
export const plain = <T>(value: unknown): T => unmark(value, [], () => {}) as T

/** `fileLength` is the number of objects that the file has. */
export function planOf(draft: DraftObject, fileLength: number): Plan {
  const { after, summary, warnings = [] } = draft
  const notes: Plan['notes'][number][] = []
  const places = new Map<Editable, FieldPlace[]>()
  const read = (value: unknown, { object, path: start }: FieldPlace) =>
    unmark(value, start, (mark, path) => {
      if (mark instanceof Noted) notes.push({ object, path, text: mark.text })
      else places.set(mark, [...(places.get(mark) ?? []), { object, path }])
    })
  const readFields = () =>
    (draft.fields ?? []).map((edit) => ({ ...edit, value: read(edit.value, edit) }))
  const early = draft.beginsWithFields ? readFields() : undefined
  const objects = (draft.objects ?? []).map(
    (object, at) => read(object, { object: fileLength + at, path: [] }) as KubeObject,
  )
  const fields = early ?? readFields()
  const tabStops = [...places]
    .sort(([a], [b]) => Number(b.isUnknown) - Number(a.isUnknown))
    .map(([{ isUnknown }, own]): TabStop => ({ places: own, ...(isUnknown && { isUnknown }) }))
  const warning = warnings.filter(Boolean).join(' ') || undefined
  return { fields, objects, after, notes, tabStops, summary, warning }
}

/** Returns the edits that add items to the list at `path`, which may be missing. */
export function append(
  path: PlanPath,
  list: readonly unknown[] | undefined,
  ...items: readonly unknown[]
): readonly FieldEdit[] {
  if (!list?.length) return [{ path, value: items }]
  return items.map((value, at) => ({ path: [...path, list.length + at], value }))
}

/** Returns the first of `name`, `name-2`, `name-3` and so on that isn't taken. */
export function firstFree(name: string, isTaken: (name: string) => boolean, joint = '-'): string {
  let free = name
  for (let count = 2; isTaken(free); count++) free = `${name}${joint}${count}`
  return free
}
