// What the rules of this directory read, and what they return.
import type { Node, Pod } from '../../api/generated/core-v1'
import { isReady, readyCondition } from '../../api/machinery/conditions'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { containerStatusesOf } from '../../api/workloads/pod-containers'
import { formatList } from '../../lab/explanations/words'
import type { ClusterSpec } from '../../lab/spec/spec'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { formatCommandLine } from '../../std/command-line'
import { groupBy } from '../../std/group-by'

/** Something that an app expects and this cluster lacks. */
export interface Obstacle {
  /** The same for as long as the obstacle lasts. */
  readonly id: string
  /** What is missing, as one sentence. */
  readonly title: string
  /** What that causes, and how the remedy differs from the real thing. */
  readonly detail: string
  /** Whether the app runs and can be reached in spite of it. */
  readonly isMinor?: true
  /** Undefined if nothing can be done here. */
  readonly remedy?: Remedy | undefined
}

/** A change of the cluster. It may add a missing file, but edits none, and deletes no data. */
export interface Remedy {
  /** The text of its button. */
  readonly label: string
  /** Shell commands for the user's computer, in order. */
  readonly lines: readonly string[]
  /** The apply that the last line runs. It replaces `LastApply`, together with its errors. */
  readonly appliesAgain?: string
}

/** A remedy that runs the commands `before`, and then applies the app with `line`. */
export function applyRemedy(label: string, line: string, before: readonly string[] = []): Remedy {
  return { label, lines: [...before, `cd ~ && ${line}`], appliesAgain: line }
}

/** Matches each installation of a chart in `LastApply.line`, and captures its arguments. */
export const helmCommands = /helm upgrade --install ((?:'[^']*'|\\.|[^;'\\])*)/g

/** The latest command that applied or installed the app. */
export interface LastApply {
  /** The command as a user would type it in the home directory. Running it again is harmless. */
  readonly line: string
  /** What the command printed to standard error. Empty if every object was accepted. */
  readonly errors: string
}

export interface AppState {
  readonly spec: ClusterSpec
  /** The cluster's objects, each with its `kind`. */
  readonly objects: readonly KubeObject[]
  readonly lastApply?: LastApply | undefined
  /** The texts of the app's files, by their paths in the home directory. Undefined until loaded. */
  readonly files?: ReadonlyMap<string, string> | undefined
  /** Returns the log of a container's last run. Undefined if it isn't known yet. */
  crashLog(pod: Pod, container: string): string | undefined
}

/** An `AppState` with its objects indexed by kind. */
export class IndexedApp {
  readonly state: AppState
  readonly #byKind: ReadonlyMap<string | undefined, readonly KubeObject[]>

  constructor(state: AppState) {
    this.state = state
    this.#byKind = groupBy(state.objects, ({ kind }) => kind)
  }

  /** All objects of a kind, also the cluster's own. */
  all<T extends KubeObject>(kind: string): readonly T[] {
    return (this.#byKind.get(kind) ?? []) as readonly T[]
  }

  /** The objects of a kind that are outside the system namespaces, and aren't being deleted. */
  own<T extends KubeObject>(kind: string): readonly T[] {
    return this.all<T>(kind).filter(
      ({ metadata }) => !isSystemNamespace(metadata.namespace) && !metadata.deletionTimestamp,
    )
  }

  /** `key` is `namespace/name`, or only the name for a kind without namespaces. */
  find<T extends KubeObject>(kind: string, key: string): T | undefined {
    return this.all<T>(kind).find((object) => keyOf(object) === key)
  }

  /** The app's pods that are neither ready nor finished. */
  waitingPods(): readonly Pod[] {
    return this.own<Pod>('Pod').filter(
      (pod) => !isReady(pod) && pod.status?.phase !== 'Succeeded' && pod.status?.phase !== 'Failed',
    )
  }

  /** The ready Nodes without a taint that keeps pods away. */
  workers(): readonly Node[] {
    return this.all<Node>('Node').filter(
      (node) => isReady(node) && !node.spec?.taints?.some(({ effect }) => effect === 'NoSchedule'),
    )
  }
}

export const kubectl = (...args: readonly string[]): string =>
  formatCommandLine(['kubectl', ...args])

/** The arguments that name an object of a kind, such as `ingress shop -n default`. */
export function objectArgs(kind: string, { metadata }: KubeObject): readonly string[] {
  return [kind, metadata.name, ...(metadata.namespace ? ['-n', metadata.namespace] : [])]
}

export const createLine = (object: object): string =>
  `${formatCommandLine(['echo', JSON.stringify(object)])} | kubectl create -f -`

export const patchLine = (kind: string, object: KubeObject, patch: object): string =>
  kubectl('patch', ...objectArgs(kind, object), '--type=merge', '-p', JSON.stringify(patch))

/** Deletes those of the pods that a controller replaces. */
export const replacePodLines = (pods: readonly Pod[]): readonly string[] =>
  pods
    .filter(controllerOf)
    .map((pod) => kubectl('delete', ...objectArgs('pod', pod), '--wait=false'))

const namesShownMax = 3

/** Lists distinct names, and counts those beyond the first few. */
export function listNames(names: readonly string[]): string {
  const all = [...new Set(names)]
  if (all.length <= namesShownMax + 1) return formatList(all)
  return formatList([...all.slice(0, namesShownMax), `${all.length - namesShownMax} more`])
}

/** Returns a pod's Deployment or other controller, or else the pod itself. */
export function workloadOf(pod: Pod): { readonly kind: string; readonly name: string } {
  const { kind, name } = controllerOf(pod) ?? { kind: 'Pod', name: pod.metadata.name }
  const suffix = `-${pod.metadata.labels?.['pod-template-hash']}`
  return name.endsWith(suffix)
    ? { kind: 'Deployment', name: name.slice(0, -suffix.length) }
    : { kind, name }
}

export const listWorkloads = (pods: readonly Pod[]): string =>
  listNames(pods.map((pod) => workloadOf(pod).name))

/** Whether a container's latest exit was a failure, and its pod hasn't been ready since the restart. */
export function hasCrashed(pod: Pod, container: string): boolean {
  const { state, lastState } = containerStatusesOf(pod).find(({ name }) => name === container) ?? {}
  const startedAt = state?.running?.startedAt
  if (startedAt && (readyCondition(pod)?.lastTransitionTime ?? '') > startedAt) return false
  return Boolean((state?.terminated ?? lastState?.terminated)?.exitCode)
}
