// Proposes a goal for each field that differs between two versions of an object.
import type { KubeObject } from '../../api/object'
import { jsonEqual } from '../../std/json-equal'
import { fieldOf, isPlainObject } from '../../std/plain-object'

/** A field's name, a list's position, or the list's item with this `name` or `key`. */
type Segment = string | number | { readonly by: string; readonly id: string }

export interface FieldGoal {
  /** The sentence without its subject. */
  readonly predicate: string
  readonly check: string
}

interface Change {
  readonly path: readonly Segment[]
  readonly before: unknown
  readonly after: unknown
}

/** What the cluster writes by itself, or draws at random. */
const skippedField =
  /^(status|clusterIPs?|(healthCheckN|n)odePort|podCIDRs?|providerID|nodeName|volumeName|claimRef|timeAdded|(.*\.)?(kubernetes|k8s)\.io\/.*)$/
const valueLengthMax = 60

export const celString = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`

/** `args` are those of `get` for the object. */
export function fieldGoals(
  before: KubeObject,
  after: KubeObject,
  args: string,
): readonly FieldGoal[] {
  const written = ({ metadata: { labels = {}, annotations = {} }, ...rest }: KubeObject) => ({
    ...rest,
    metadata: { labels, annotations },
  })
  return changesOf({ path: [], before: written(before), after: written(after) }).map((change) => ({
    predicate: predicateOf(change),
    check: checkOf(change, celString(args)),
  }))
}

function changesOf(change: Change): readonly Change[] {
  const { path, before, after } = change
  if (jsonEqual(before, after)) return []
  const [old, now] = [childrenOf(before, path), childrenOf(after, path)]
  const isStructure = [before, after].some(
    (value) => isPlainObject(value) || (Array.isArray(value) && value.some(isPlainObject)),
  )
  // A new probe is one goal, and not one for each of its defaults.
  const isLargeAddition = before === undefined && isPlainObject(after) && now.size > 3
  const isRemoval = after === undefined && !Array.isArray(before) && old.size > 0
  if (!isStructure || isLargeAddition || isRemoval) return [change]
  const changes = [...new Map([...old, ...now])].flatMap(([id, { segment }]) =>
    changesOf({ path: [...path, segment], before: old.get(id)?.value, after: now.get(id)?.value }),
  )
  const isItemNewOrGone = typeof path.at(-1) === 'object' && !(before && after)
  return isItemNewOrGone && changes.length === 0 ? [change] : changes
}

function childrenOf(
  value: unknown,
  path: readonly Segment[],
): ReadonlyMap<string, { segment: Segment; value: unknown }> {
  const parent = path.at(-1)
  const children = Array.isArray(value)
    ? value.map((item, index) => {
        const by = ['name', 'key'].find((field) => typeof fieldOf(item, field) === 'string')
        const id = String(by ? fieldOf(item, by) : index)
        return [id, { segment: by ? { by, id } : index, value: item }] as const
      })
    : Object.entries(isPlainObject(value) ? value : {})
        .filter(([key]) => typeof parent !== 'object' || key !== parent.by)
        .map(([key, field]) => [key, { segment: key, value: field }] as const)
  const isOwnLabel = (id: string) =>
    parent === 'labels' && /^(app|pod-security|node-role)\./.test(id)
  return new Map<string, { segment: Segment; value: unknown }>(
    children.filter(([id]) => !skippedField.test(id) || isOwnLabel(id)),
  )
}

function select(segment: Segment): string {
  if (typeof segment === 'number') return `[${segment}]`
  if (typeof segment === 'object')
    return `.filter(x, x.${segment.by} == ${celString(segment.id)})[0]`
  return /^(?!(in|true|false|null)$)[a-zA-Z]\w*$/.test(segment)
    ? `.${segment}`
    : `[${celString(segment)}]`
}

/** A check that the field exists. An empty list is omitted, so an item's list may be missing too. */
function exists(root: string, path: readonly Segment[]): string {
  const last = path.at(-1)!
  const parent = root + path.slice(0, -1).map(select).join('')
  const isInLabels = path.length === 3 && path[0] === 'metadata'
  const map = isInLabels ? `${root}.metadata.?${path[1]}.orValue({})` : parent
  if (typeof last === 'string') return `${celString(last)} in ${map}`
  const test =
    typeof last === 'number'
      ? `size() > ${last}`
      : `exists(x, x.${last.by} == ${celString(last.id)})`
  return `${exists(root, path.slice(0, -1))} && ${parent}.${test}`
}

/** Undefined for a removed value, and for one that doesn't fit into a sentence. */
function literalOf({ after }: Change): string | undefined {
  if (after === undefined) return undefined
  const items = [after].flat()
  const text = items
    .map((item) => (typeof item === 'string' ? celString(item) : String(item)))
    .join(', ')
  if (items.some(isPlainObject) || text.length > valueLengthMax || /[`\n]/.test(text))
    return undefined
  return Array.isArray(after) ? `[${text}]` : text
}

function checkOf(change: Change, args: string): string {
  const { path, before, after } = change
  const [root, field] = [`get(${args})`, path.map(select).join('')]
  if (after === undefined) return `!(${exists(root, path)})`
  const literal = literalOf(change)
  if (literal !== undefined) return `${root}${field} == ${literal}`
  return before === undefined ? exists(root, path) : `${root}${field} != old(${args})${field}`
}

const nouns: { readonly [field: string]: string } = {
  labels: 'label',
  annotations: 'annotation',
  env: 'variable',
  data: 'key',
  taints: 'taint',
  volumes: 'volume',
  containers: 'container',
  selector: 'selector',
}

function predicateOf(change: Change): string {
  const { path, before, after } = change
  const names = path.map((segment) => (typeof segment === 'object' ? segment.id : String(segment)))
  const field = names.join('.').replace(/^spec\.(template\.spec\.)?(containers\.[^.]+\.)?/, '')
  const value = literalOf(change)?.replace(/^'(.*)'$/, '$1')
  if (field === 'replicas' && value)
    return `asks for ${value} ${after === 1 ? 'replica' : 'replicas'}`
  if (field === 'image' && value) return `uses the image ${value}`
  if (field === 'unschedulable') return after ? 'is cordoned' : 'is no longer cordoned'
  if (field === 'paused') return after ? 'is paused' : 'is no longer paused'
  if (field === 'suspend') return after ? 'is suspended' : 'is no longer suspended'
  if (names[1] === 'taints' && names[3] === 'effect' && value) {
    return `has the taint ${names[2]} with the effect ${value}`
  }
  const [list = '', item] = names.slice(names.at(-1) === 'value' ? -3 : -2)
  const subject = Object.hasOwn(nouns, list) ? `the ${nouns[list]} ${item}` : field
  if (after === undefined) return `no longer has ${subject}`
  if (value !== undefined) return `has ${subject} set to ${value || 'nothing'}`
  return before === undefined ? `has ${subject}` : `has a new value for ${subject}`
}
