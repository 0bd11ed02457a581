// Resolves a command's arguments and flags to the objects it acts on: cli-runtime's
// `resource.Builder`.
import { matchesLabels, parseLabelSelector } from '../../api/machinery/selectors'
import type { KubeObject } from '../../api/object'
import { inCategory, nameOf, type ResourceVersionInfo } from '../../client/discovery'
import type { Task } from '../../sim/task'
import { CliFailure } from '../cobra/failure'
import type { Call } from './call'
import { ServerFailure, throwAll } from './failure'
import { buildKustomization } from './kustomize/build'
import { type ManifestObject, readManifests } from './manifest'

/** One object that a command acts on. cli-runtime's `resource.Info`. */
export interface Target {
  readonly resource: ResourceVersionInfo
  /** The object's namespace, or `''` for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
  /**
   * The object from the manifest, with its namespace filled in. Undefined if the target didn't come
   * from `-f` or `-k`.
   */
  readonly written?: KubeObject
  readonly source?: string
  /**
   * The object's zero-based index among all objects of the manifests. Undefined if it didn't come
   * from a manifest.
   */
  readonly index?: number
}

/**
 * A resource and the object names that the arguments select from it, as in `pods`, `pod web`,
 * `pod/web svc/web` or `deploy,svc`.
 */
export interface ResourceSelection {
  readonly resource: ResourceVersionInfo
  /** The names of the selected objects. Undefined if the arguments name only the resource type. */
  readonly names?: readonly string[]
}

const slashHint =
  "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"

/**
 * Parses `TYPE[,TYPE…] [NAME…]` or `TYPE/NAME…` arguments. A category such as `all` expands to its
 * resources.
 */
export function* parseResourceArgs(
  call: Call,
  args: readonly string[],
): Task<readonly ResourceSelection[]> {
  const withSlash = args.filter((arg) => arg.includes('/'))
  if (withSlash.length > 0) {
    if (withSlash.length < args.length) throw new CliFailure(slashHint)
    const selections: ResourceSelection[] = []
    for (const arg of args) {
      const [type = '', name = '', ...more] = arg.split('/')
      if (more.length > 0) {
        throw new CliFailure('arguments in resource/name form may not have more than one slash')
      }
      if (type === '' || name === '') {
        throw new CliFailure('arguments in resource/name form must have a single resource and name')
      }
      selections.push({ resource: yield* call.client.resource(type), names: [name] })
    }
    return selections
  }
  const [types = '', ...names] = args
  if (types === '') return []
  const resources: ResourceVersionInfo[] = []
  for (const type of types.split(',')) {
    const members = inCategory(yield* call.client.resources(), type)
    if (members.length > 0) resources.push(...members)
    else resources.push(yield* call.client.resource(type))
  }
  return [...new Set(resources)].map((resource) =>
    names.length > 0 ? { resource, names } : { resource },
  )
}

interface TargetOptions {
  /**
   * Whether a resource type without object names selects all objects of that type, as in `kubectl
   * get pods`.
   */
  readonly selectsAll?: boolean
}

/**
 * The commands that treat `--all` as a selector, and so reject it together with names. Other
 * commands use the names and ignore `--all`.
 */
const allAsSelectorCommands = ['delete', 'annotate', 'wait']

export const noResourcesMessage = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`

/**
 * Returns the objects that a command acts on: from `-f` or `-k`, or else from its arguments and
 * whichever of `-l`, `--field-selector`, `--all` and `-A` it defines.
 */
export function* targetsOf(
  call: Call,
  args: readonly string[] = call.args,
  { selectsAll = false }: TargetOptions = {},
): Task<readonly Target[]> {
  const has = (name: string) => hasFlag(call, name)
  const files = has('filename') ? call.flags.list('filename') : []
  if (files.length > 0 || (has('kustomize') && call.flags.text('kustomize'))) {
    if (args.length > 0) {
      throw new CliFailure(
        'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
      )
    }
    return yield* manifestTargets(call, files)
  }
  const query = selectorQueryOf(call)
  const hasSelector = Object.keys(query).length > 0
  const all = selectsAll || (has('all') && call.flags.is('all'))
  if (args.length === 0) throw new CliFailure(noResourcesMessage)
  const selections = yield* parseResourceArgs(call, args)
  const targets: Target[] = []
  for (const { resource, names } of selections) {
    if (names) {
      const isAll =
        has('all') && call.flags.is('all') && allAsSelectorCommands.includes(call.command.name)
      if (hasSelector || isAll) {
        throw new CliFailure('name cannot be provided when a selector is specified')
      }
      const namespace = resource.namespaced ? call.namespace : ''
      targets.push(...names.map((name) => ({ resource, namespace, name })))
    } else if (hasSelector || all) {
      targets.push(...(yield* listTargets(call, resource, query)))
    } else throw new CliFailure('resource(s) were provided, but no name was specified')
  }
  return targets
}

type Query = { readonly [name: string]: string }

/** Returns the list query parameters for `-l` and `--field-selector`. */
function selectorQueryOf(call: Call): Query {
  const labelSelector = labelSelectorOf(call)
  const fieldSelector = hasFlag(call, 'field-selector') ? call.flags.text('field-selector') : ''
  return {
    ...(labelSelector ? { labelSelector } : {}),
    ...(fieldSelector ? { fieldSelector } : {}),
  }
}

/**
 * Returns the value of `-l`. In `expose` and a few other commands, `--selector` is a field of the
 * new object instead, and is ignored here.
 */
function labelSelectorOf({ command, flags }: Call): string {
  const isSelection = command.flags?.some(({ name, short }) => name === 'selector' && short === 'l')
  return isSelection ? flags.text('selector') : ''
}

const hasFlag = ({ command }: Call, name: string) =>
  command.flags?.some((flag) => flag.name === name) ?? false

function* listTargets(
  call: Call,
  resource: ResourceVersionInfo,
  query: Query,
): Task<readonly Target[]> {
  const isClusterWide =
    !resource.namespaced || (hasFlag(call, 'all-namespaces') && call.flags.is('all-namespaces'))
  const items = yield* call.client.list(resource, isClusterWide ? undefined : call.namespace, query)
  return items.map(({ metadata }) => ({
    resource,
    namespace: metadata.namespace ?? '',
    name: metadata.name,
  }))
}

/**
 * Reads the manifests from `-f` or `-k`, and maps each object to its API resource. An unknown kind
 * becomes a deferred failure.
 */
export function* manifestTargets(call: Call, paths: readonly string[]): Task<readonly Target[]> {
  const isRecursive = call.flags.is('recursive')
  const directory = call.flags.text('kustomize')
  const manifestObjects: readonly ManifestObject[] = directory
    ? (yield* buildKustomization(call, directory)).map((object) => ({ object, source: directory }))
    : yield* readManifests(call, paths, isRecursive)
  const targets: Target[] = []
  const selects = labelFilterOf(call)
  for (const [position, { object, source, index = position }] of manifestObjects.entries()) {
    if (!selects(object)) continue
    const { apiVersion = '', kind = '', metadata } = object
    const resource = yield* resourceOf(call, object, index)
    if (!resource) {
      const missing = new CliFailure(
        `resource mapping not found for name: "${metadata?.name ?? ''}" namespace: "${metadata?.namespace ?? ''}" from "${source}": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
      )
      call.deferredFailures.push(missing)
      const message = `no matches for kind "${kind}" in version "${apiVersion}"`
      call.env.onOutcome?.({ index, failure: { reason: 'NoKindMatch', message } })
      continue
    }
    const namespace = resource.namespaced ? namespaceOf(call, metadata?.namespace) : ''
    const name = metadata?.name ?? ''
    // Like kubectl, set `metadata.namespace` on a namespaced manifest object, except with
    // `--local`.
    const setsNamespace = namespace !== '' && !(hasFlag(call, 'local') && call.flags.is('local'))
    const withNamespace = setsNamespace
      ? { ...object, metadata: { ...metadata, namespace } }
      : object
    targets.push({ resource, namespace, name, written: withNamespace as KubeObject, source, index })
  }
  if (targets.length === 0) throwAll(call.deferredFailures.splice(0))
  return targets
}

/**
 * Returns the API resource for a manifest object's kind, or undefined if the kind is unknown. If
 * discovery fails, reports the error as this object's result and rethrows it.
 */
function* resourceOf(
  { client, env }: Call,
  { apiVersion = '', kind = '' }: KubeObject,
  index: number,
): Task<ResourceVersionInfo | undefined> {
  try {
    return yield* client.kind(apiVersion, kind)
  } catch (error) {
    if (error instanceof ServerFailure) env.onOutcome?.({ index, failure: error.originalStatus })
    throw error
  }
}

/** Returns a predicate that filters the objects of manifests by `-l`. */
function labelFilterOf(call: Call): (object: KubeObject) => boolean {
  const text = labelSelectorOf(call)
  const parsed = parseLabelSelector(text)
  if (!parsed.ok) throw new CliFailure(parsed.error)
  return ({ metadata }) => text === '' || matchesLabels(parsed.selector, metadata?.labels)
}

function namespaceOf({ kubeContext }: Call, manifestNamespace: string | undefined): string {
  const { namespace, isNamespaceExplicit } = kubeContext
  if (manifestNamespace && isNamespaceExplicit && manifestNamespace !== namespace) {
    throw new CliFailure(
      `the namespace from the provided object "${manifestNamespace}" does not match the namespace "${namespace}". You must pass '--namespace=${manifestNamespace}' to perform this operation.`,
    )
  }
  return manifestNamespace || namespace
}

/** Formats a target's name as `-o name` does: `pod/web`, `deployment.apps/web`. */
export const targetName = ({ resource, name }: Target) => nameOf(resource, name)

/** Formats a target on two lines for long error messages, like cli-runtime's `Info.String`. */
export function describeTargetForError({ resource, namespace, name }: Target): string {
  const { group, version, kind } = resource
  const gv = group ? `${group}/${version}` : `/${version}`
  return `Resource: "${gv}, Resource=${resource.resource}", GroupVersionKind: "${gv}, Kind=${kind}"\nName: "${name}", Namespace: "${namespace}"`
}

/** Gets the target's current state from the API server. Undefined if the object doesn't exist. */
export function* getLiveObject(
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
