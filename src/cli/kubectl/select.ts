import { matchesLabels, parseLabelSelector } from '../../api/machinery/selectors'
import type { KubeObject } from '../../api/object'
import type { Task } from '../../sim/task'
import type { Call } from './call'
import { type ApiResource, inCategory, nameOf } from './discovery'
import { Failure, ServerFailure, throwAll } from './failure'
import { buildFolder } from './kustomize/build'
import { readManifests } from './manifest'

/** One object that a command is for. */
export interface Target {
  readonly resource: ApiResource
  /** `''` for what belongs to the whole cluster. */
  readonly namespace: string
  readonly name: string
  /** As the manifest says it. */
  readonly written?: KubeObject
  readonly source?: string
  /** Which one of all that stood in files, from 0. */
  readonly index?: number
}

/** What the words after a command name: `pods`, `pod web`, `pod/web svc/web`, `deploy,svc`. */
export interface Named {
  readonly resource: ApiResource
  /** Missing: all of them. */
  readonly names?: readonly string[]
}

const slashHint =
  "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"

/** Reads the words; `all` and other categories become their resources. */
export function* readNames(call: Call, args: readonly string[]): Task<readonly Named[]> {
  const withSlash = args.filter((arg) => arg.includes('/'))
  if (withSlash.length > 0) {
    if (withSlash.length < args.length) throw new Failure(slashHint)
    const named: Named[] = []
    for (const arg of args) {
      const [type = '', name = '', ...more] = arg.split('/')
      if (more.length > 0) {
        throw new Failure('arguments in resource/name form may not have more than one slash')
      }
      if (type === '' || name === '') {
        throw new Failure('arguments in resource/name form must have a single resource and name')
      }
      named.push({ resource: yield* call.client.resource(type), names: [name] })
    }
    return named
  }
  const [types = '', ...names] = args
  if (types === '') return []
  const resources: ApiResource[] = []
  for (const type of types.split(',')) {
    const members = inCategory(yield* call.client.resources(), type)
    if (members.length > 0) resources.push(...members)
    else resources.push(yield* call.client.resource(type))
  }
  return [...new Set(resources)].map((resource) =>
    names.length > 0 ? { resource, names } : { resource },
  )
}

interface Wanted {
  /** A type without names means all of its objects, as for `get`. */
  readonly takesAll?: boolean
}

/** Commands that take `--all` for a selector: the others go by the names that are given beside it. */
const everything = ['delete', 'annotate', 'wait']

export const nothingNamed = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`

/**
 * The objects that a command is for: from `-f`, or from its words, `-l`, `--all` and `-A`, if it has
 * these flags.
 */
export function* targetsOf(
  call: Call,
  args: readonly string[] = call.args,
  { takesAll = false }: Wanted = {},
): Task<readonly Target[]> {
  const has = (name: string) => hasFlag(call, name)
  const files = has('filename') ? call.flags.list('filename') : []
  if (files.length > 0 || (has('kustomize') && call.flags.text('kustomize'))) {
    if (args.length > 0) {
      throw new Failure(
        'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
      )
    }
    return yield* writtenTargets(call, files)
  }
  const query = selectionOf(call)
  const isSelected = Object.keys(query).length > 0
  const all = takesAll || (has('all') && call.flags.is('all'))
  if (args.length === 0) throw new Failure(nothingNamed)
  const named = yield* readNames(call, args)
  const targets: Target[] = []
  for (const { resource, names } of named) {
    if (names) {
      const isAll = has('all') && call.flags.is('all') && everything.includes(call.command.name)
      if (isSelected || isAll) {
        throw new Failure('name cannot be provided when a selector is specified')
      }
      const namespace = resource.namespaced ? call.namespace : ''
      targets.push(...names.map((name) => ({ resource, namespace, name })))
    } else if (isSelected || all) {
      targets.push(...(yield* listed(call, resource, query)))
    } else throw new Failure('resource(s) were provided, but no name was specified')
  }
  return targets
}

type Query = { readonly [name: string]: string }

/** What `-l` and `--field-selector` ask the server for. */
function selectionOf(call: Call): Query {
  const labelSelector = labelsSelected(call)
  const fieldSelector = hasFlag(call, 'field-selector') ? call.flags.text('field-selector') : ''
  return {
    ...(labelSelector ? { labelSelector } : {}),
    ...(fieldSelector ? { fieldSelector } : {}),
  }
}

/** `-l`; what `expose` and others call `--selector` is for the object that they make. */
function labelsSelected({ command, flags }: Call): string {
  const isSelection = command.flags?.some(({ name, short }) => name === 'selector' && short === 'l')
  return isSelection ? flags.text('selector') : ''
}

const hasFlag = ({ command }: Call, name: string) =>
  command.flags?.some((flag) => flag.name === name) ?? false

function* listed(call: Call, resource: ApiResource, query: Query): Task<readonly Target[]> {
  const isEverywhere =
    !resource.namespaced || (hasFlag(call, 'all-namespaces') && call.flags.is('all-namespaces'))
  const items = yield* call.client.list(resource, isEverywhere ? undefined : call.namespace, query)
  return items.map(({ metadata }) => ({
    resource,
    namespace: metadata.namespace ?? '',
    name: metadata.name,
  }))
}

/** What stands in files, with the server's resource of each. */
export function* writtenTargets(call: Call, paths: readonly string[]): Task<readonly Target[]> {
  const isRecursive = call.flags.knows('recursive') && call.flags.is('recursive')
  const folder = call.flags.knows('kustomize') ? call.flags.text('kustomize') : ''
  const written = folder
    ? (yield* buildFolder(call, folder)).map((object) => ({ object, source: folder }))
    : yield* readManifests(call, paths, isRecursive)
  const targets: Target[] = []
  const selects = selectedBy(call)
  for (const [index, { object, source }] of written.entries()) {
    if (!selects(object)) continue
    const { apiVersion = '', kind = '', metadata } = object
    const resource = yield* resourceOf(call, object, index)
    if (!resource) {
      const missing = new Failure(
        `resource mapping not found for name: "${metadata?.name ?? ''}" namespace: "${metadata?.namespace ?? ''}" from "${source}": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
      )
      call.postponed.push(missing)
      const message = `no matches for kind "${kind}" in version "${apiVersion}"`
      call.env.onOutcome?.({ index, failure: { reason: 'NoKindMatch', message } })
      continue
    }
    const namespace = resource.namespaced ? namespaceOf(call, metadata?.namespace) : ''
    const name = metadata?.name ?? ''
    // As kubectl does, but for what never leaves the computer.
    const isPlaced = namespace !== '' && !(hasFlag(call, 'local') && call.flags.is('local'))
    const whole = isPlaced ? { ...object, metadata: { ...metadata, namespace } } : object
    targets.push({ resource, namespace, name, written: whole as KubeObject, source, index })
  }
  if (targets.length === 0) throwAll(call.postponed.splice(0))
  return targets
}

/** Where no server answers, the first object stands for all. */
function* resourceOf(
  { client, env }: Call,
  { apiVersion = '', kind = '' }: KubeObject,
  index: number,
): Task<ApiResource | undefined> {
  try {
    return yield* client.kind(apiVersion, kind)
  } catch (error) {
    if (error instanceof ServerFailure) env.onOutcome?.({ index, failure: error.answered })
    throw error
  }
}

/** With `-l`, only those of the files count that have the labels. */
function selectedBy(call: Call): (object: KubeObject) => boolean {
  const text = labelsSelected(call)
  const parsed = parseLabelSelector(text)
  if (!parsed.ok) throw new Failure(parsed.error)
  return ({ metadata }) => text === '' || matchesLabels(parsed.selector, metadata?.labels)
}

function namespaceOf({ chosen }: Call, written: string | undefined): string {
  const { namespace, isNamespaceGiven } = chosen
  if (written && isNamespaceGiven && written !== namespace) {
    throw new Failure(
      `the namespace from the provided object "${written}" does not match the namespace "${namespace}". You must pass '--namespace=${written}' to perform this operation.`,
    )
  }
  return written || namespace
}

/** `pod/web`, `deployment.apps/web`. */
export const targetName = ({ resource, name }: Target) => nameOf(resource, name)

/** An object as long messages describe it, in two lines. */
export function describedTarget({ resource, namespace, name }: Target): string {
  const { group, version, kind } = resource
  const gv = group ? `${group}/${version}` : `/${version}`
  return `Resource: "${gv}, Resource=${resource.resource}", GroupVersionKind: "${gv}, Kind=${kind}"\nName: "${name}", Namespace: "${namespace}"`
}

/** The object as the server has it now; undefined when it is gone. */
export function* lookUp(
  call: Call,
  { resource, namespace, name }: Target,
): Task<KubeObject | undefined> {
  try {
    return yield* call.client.get(resource, { namespace, name })
  } catch (error) {
    if (error instanceof ServerFailure && error.isNotFound) return undefined
    throw error
  }
}
