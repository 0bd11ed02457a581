// Makes one edit of a field in the text of its document.
import { isMap, isSeq } from 'yaml'
import { jsonEqual } from '#engine/std/json-equal'
import { childAt, isPlainObject, omitUndefined } from '#engine/std/plain-object'
import type { FieldEdit } from '../additions/addition'
import { entriesAlong, nodeOf } from './entries'
import { nested, spliceField } from './field-splice'
import type { FileStyle } from './file-style'
import { type FileSection, spliced } from './sections'

/** Undefined if the edit would change another value too. */
export function editSection(
  section: FileSection,
  edit: FieldEdit,
  style: FileStyle,
): FileSection | undefined {
  const root = section.tree?.contents
  const old = edit.path.reduce(childAt, section.value)
  if (jsonEqual(old, edit.value)) return section
  const entry = entriesAlong(root, edit.path)[edit.path.length - 1]
  const parts = entry && innerEdits(nodeOf(entry), old, edit)
  if (parts) {
    return parts.reduce<FileSection | undefined>(
      (edited, part) => edited && editSection(edited, part, style),
      section,
    )
  }
  const splice = spliceField({ text: section.source, root, style }, edit)
  if (!splice) return undefined
  const text = splice.text.replace(/\r?\n/g, style.lineBreak)
  return spliced(section, { ...splice, text }, withEdit(section.value, edit))
}

/**
 * Splits the edit of a whole map, or of a list that only grows, so that the entries that stay keep
 * their lines. Undefined for any other edit.
 */
function innerEdits(
  node: unknown,
  old: unknown,
  { path, value }: FieldEdit,
): readonly FieldEdit[] | undefined {
  const editsOf = (steps: Iterable<string | number>) =>
    [...steps].map((step) => ({ path: [...path, step], value: childAt(value, step) }))
  if (isMap(node) && isPlainObject(old) && isPlainObject(value) && node.items.length > 0) {
    return editsOf(new Set([...Object.keys(value), ...Object.keys(old)]))
  }
  if (isSeq(node) && Array.isArray(old) && Array.isArray(value) && old.length > 0) {
    return jsonEqual(old, value.slice(0, old.length)) ? editsOf(value.keys()) : undefined
  }
  return undefined
}

function withEdit(parent: unknown, { path, value }: FieldEdit): unknown {
  const [step, ...rest] = path
  if (step === undefined || typeof parent !== 'object' || parent === null) {
    return nested(path, value)
  }
  const child = withEdit(childAt(parent, step), { path: rest, value })
  if (!Array.isArray(parent)) return omitUndefined({ ...parent, [step]: child })
  return parent.toSpliced(Number(step), 1, ...(child === undefined ? [] : [child]))
}
