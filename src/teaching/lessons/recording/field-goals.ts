// Proposes a goal for each field that the teacher has written in a new object, or changed in an old one.
import type { Container, PodSpec } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { meaningType } from '#engine/lab/lesson-checks/meaning'
import { jsonEqual } from '#engine/std/json-equal'
import { fieldOf, isPlainObject } from '#engine/std/plain-object'
import { celLiteral, celMatch, celString, freelyNamed, select } from './cel-text'

/** A field's name, or a list's item with this `id` in the field `by`. Without `by`, any item. */
type Segment = string | { readonly by: string | undefined; readonly id: string }

interface FieldGoal {
  /** The sentence without its subject. */
  readonly predicate: string
  readonly check: string
  readonly unchecked: string
  /** The path within the spec or the container, such as `env.COLOR.value`. */
  readonly field: string
  readonly isInTemplate: boolean
}

interface Versions<T> {
  readonly before: T | undefined
  readonly after: T
  /** `after` without the cluster's defaults and additions. */
  readonly written: T
}

type Change = Versions<unknown> & { readonly path: readonly Segment[] }

/** What the cluster writes by itself, or draws at random. */
const skippedField =
  /^(status|clusterIPs|healthCheckNodePort|podCIDRs?|providerID|serviceAccount|claimRef|timeAdded|(.*\.)?(kubernetes|k8s)\.io\/.*)$/
const assignedField = /^(clusterIP|nodeName|volumeName)$/
const ownKey = /^(app|pod-security|node-role|storageclass|nginx\.ingress)\.|\/(hostname|zone)$/
/** The lists whose items get goals of their own, each with the field that identifies an item. */
const itemKeys = new Map([
  ...['containers', 'initContainers', 'env', 'volumes'].map((list) => [list, 'name'] as const),
  ['volumeMounts', 'mountPath'],
  ['taints', 'key'],
])
/** The objects whose new fields get a goal each. Any other new object, such as a probe, is one goal. */
const dividedField = /^(spec|template|jobTemplate|metadata|labels|annotations|data|resources|hard)$/
const valueLengthMax = 200
const matchLengthMax = 2_000

const nameOf = (segment: Segment = ''): string =>
  typeof segment === 'string' ? segment : segment.id

/** `args` are those of `get` for the object. */
export function fieldGoals(
  { before, after, written }: Versions<KubeObject>,
  args: string,
): readonly FieldGoal[] {
  const fieldsOf = ({ apiVersion, kind, metadata, ...rest }: KubeObject) => ({
    ...rest,
    metadata: { labels: metadata.labels ?? {}, annotations: metadata.annotations ?? {} },
  })
  const root = {
    path: [],
    before: before ? fieldsOf(before) : {},
    after: fieldsOf(after),
    written: fieldsOf(written),
  }
  return changesOf(root, after.kind)
    .filter((change) => before || !isGenerated(change, after))
    .map((change) => {
      const goal = goalOf(change, celString(args), after.kind === 'Secret')
      const check = mountCheck(change.path, written, celString(args)) ?? goal.check
      return { ...goal, check, ...commandGoal(change.path, after, celString(args)) }
    })
}

/** Joins a container's `command` and `args` in one goal. Undefined for any other field. */
function commandGoal(path: readonly Segment[], object: KubeObject, target: string) {
  const names = path.map(nameOf)
  if (!/ontainers\.[^.]+\.(command|args)$/.test(names.join('.'))) return undefined
  const containers = names.slice(0, -2).reduce<unknown>(fieldOf, object) as Container[]
  const { image, command, args } = containers.find(({ name }) => name === names.at(-2))!
  const [line, model] = [[command ?? [], args ?? []].flat().join(' '), { image, command, args }]
  if (line === '' || line.length > matchLengthMax) return undefined
  const test = (x: string) => `meaning('command', ${x}) == meaning('command', ${celLiteral(model)})`
  const isShown = line.length <= valueLengthMax && !line.includes('\n')
  return {
    predicate: isShown ? `runs ${command ? '' : 'with the arguments '}${line}` : 'has its command',
    check: checkAt(`get(${target})`, path.slice(0, -1), test),
  }
}

/** Ties a mount to the source of its volume, whose name is free. Undefined for any other field. */
function mountCheck(path: readonly Segment[], written: KubeObject, args: string) {
  const at = path.indexOf('volumeMounts')
  if (at < 0) return undefined
  const podPath = path.slice(0, at - 2).map(nameOf)
  const pod = (podPath.reduce<unknown>(fieldOf, written) ?? {}) as Partial<PodSpec>
  const { name, ...mount } =
    [pod.initContainers ?? [], pod.containers ?? []]
      .flat()
      .find((one) => one.name === nameOf(path[at - 1]))
      ?.volumeMounts?.find(({ mountPath }) => mountPath === nameOf(path[at + 1])) ?? {}
  const volume = pod.volumes?.find((one) => one.name === name)
  const field = path[at + 2]
  if (!volume || (field && !(nameOf(field) in mount))) return undefined
  const source = `get(${args}).${podPath.join('.')}.volumes.exists(v, v.name == x.name && ${celMatch('v', volume, ['volumes'])})`
  return checkAt(
    `get(${args})`,
    path.slice(0, at + 2),
    (x) => `${celMatch(x, mount, [])} && ${source}`,
  )
}

/** Whether `kubectl create`, `run` or `expose` chooses the field, so that a manifest may differ. */
function isGenerated({ path, after }: Change, { kind = '', metadata }: KubeObject): boolean {
  if (path.includes('metadata'))
    return after === metadata.name || (kind === 'Service' && path[1] === 'labels')
  if (path.at(-1) === 'restartPolicy' && path.at(-2) === 'spec') return kind.endsWith('Job')
  return path[1] === 'selector' && /^Deployment$|Set$/.test(kind)
}

function changesOf(change: Change, kind: string | undefined): readonly Change[] {
  const { path, before, after, written } = change
  const [last, field] = [path.at(-1), nameOf(path.at(-1))]
  const isUnwritten = written === undefined && (before === undefined || assignedField.test(field))
  if (jsonEqual(before, after) || isUnwritten) return []
  if (kind === 'NetworkPolicy' && field === 'spec') return []
  if (field === 'exec' || meaningType(after, field, '')) return [change]
  const isItem = typeof last === 'object'
  const by = Array.isArray(after ?? before) ? itemKeys.get(field) : undefined
  const isDivided = isItem ? after : dividedField.test(field) || (before && after)
  if (!by && !(isDivided && isPlainObject(after ?? before))) return [change]
  const [old, now, own] = [childrenOf(before, by), childrenOf(after, by), childrenOf(written, by)]
  const changes = [...new Set([...old.keys(), ...now.keys()])]
    .filter((id) => field === 'data' || !skippedField.test(id) || ownKey.test(id))
    .filter((id) => !isItem || (id !== last.by && id !== 'name'))
    .flatMap((id) => {
      const isAnyItem =
        by === 'name' &&
        freelyNamed.test(field) &&
        (!old.has(id) || (now.has(id) && now.size === 1))
      const segment = by ? { by: isAnyItem ? undefined : by, id } : id
      return changesOf(
        { path: [...path, segment], before: old.get(id), after: now.get(id), written: own.get(id) },
        kind,
      )
    })
  return isItem && !before && changes.length === 0 ? [change] : changes
}

const childrenOf = (value: unknown, by: string | undefined): ReadonlyMap<string, unknown> =>
  new Map(
    by && Array.isArray(value)
      ? value.map((item) => [String(fieldOf(item, by)), item])
      : Object.entries(value ?? {}),
  )

/** A check that the field at a path passes a test. Without a test, that the field exists. */
function checkAt(
  parent: string,
  [segment, ...rest]: readonly Segment[],
  test?: (field: string) => string,
): string {
  if (segment === undefined)
    return test ? test(parent) : parent === 'x' ? 'true' : `${parent}.hasValue()`
  if (typeof segment === 'string')
    return checkAt(parent + (test ? select(segment) : `[?${celString(segment)}]`), rest, test)
  const isItem = segment.by ? `x.${segment.by} == ${celString(segment.id)} && ` : ''
  return `${parent}${test ? '' : '.orValue([])'}.exists(x, ${isItem}${checkAt('x', rest, test)})`
}

function goalOf(change: Change, args: string, isSecret: boolean): FieldGoal {
  const { path, before, after, written } = change
  const value = typeof after === 'object' ? (written ?? after) : after
  const names = path.map(nameOf)
  const field = names
    .join('.')
    .replace(/^spec\.(jobTemplate\.spec\.)?(template\.spec\.)?(containers\.[^.]+\.)?/, '')
  const exists = checkAt(`get(${args})`, path)
  const match = checkAt(`get(${args})`, path, (found) =>
    celMatch(
      found,
      value,
      path.filter((one) => typeof one === 'string'),
    ),
  )
  const text =
    typeof value === 'string'
      ? value
      : JSON.stringify(value ?? '').replace(/"([:,])?/g, (_, mark) => (mark ? `${mark} ` : ''))
  // A Secret's value is in base64, which means nothing to a reader.
  const isShown =
    text.length <= valueLengthMax && !text.includes('\n') && !(isSecret && names[0] === 'data')
  const goal = {
    field,
    isInTemplate: path[1] === 'template',
    predicate: predicateOf(change, field, isShown ? text : undefined),
  }
  if (after === undefined)
    return { ...goal, check: `!${exists}`, unchecked: 'what else was removed' }
  if (match.length > matchLengthMax || (isSecret && text.length > valueLengthMax)) {
    const check = before === undefined ? exists : `${exists} && changes(${args}) != []`
    return { ...goal, check, unchecked: 'the value, which is too long' }
  }
  const advice = isShown ? '' : '. It requires your value, so give that in the task'
  // A RoleBinding's account is in the binding's namespace by default.
  const namespace = `(has(x.namespace) ? x : get(${args}).metadata).namespace`
  return {
    ...goal,
    ...(isSecret && !isShown && { predicate: `${goal.predicate}, with the task's value` }),
    check: field === 'subjects' ? match.replaceAll('x.namespace', namespace) : match,
    unchecked: `other fields or objects, or what effect this one has${advice}`,
  }
}

const nouns: { readonly [field: string]: string } = {
  labels: 'label',
  annotations: 'annotation',
  env: 'variable',
  data: 'key',
  taints: 'taint',
  volumes: 'volume',
  volumeMounts: 'mount',
  containers: 'container',
  selector: 'selector',
}

/** `text` is undefined for a value that doesn't fit into a sentence. */
function predicateOf(
  { path, before, after }: Change,
  field: string,
  text: string | undefined,
): string {
  const names = path.map(nameOf)
  const value = after === undefined ? undefined : text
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
  if (names.at(-3) === 'volumes' && value) return `has a volume with the ${names.at(-1)} ${value}`
  if (list === 'volumeMounts') return `has ${subject}`
  if (value !== undefined) return `has ${subject} set to ${value || 'nothing'}`
  return before === undefined ? `has ${subject}` : `has a new value for ${subject}`
}
