import type { KubeObject } from '#engine/api/object'
import { keyOf } from '#engine/api/object'
import { distinctName } from '#engine/lab/explanations/distinct-names'
import type { ObjectAction, PageAction } from '../commands/action'
import { actionsFor } from '../commands/actions'
import { leaveFocusFor } from '../commands/go-to'
import { scaleTo } from '../commands/workloads/scale'
import { workloadOf } from '../commands/workloads/workload'
import { providerSubject } from '../kinds/cluster/provider'
import {
  componentCatalog,
  componentProcess,
  componentSubject,
} from '../kinds/machine/component-catalog'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { subjectOf } from '../session/objects/object-path'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import type { Subject } from '../session/subject'
import { areMastersHidden } from '../session/view/curtain-state'
import { OPENED_COMPONENTS } from '../session/view/direction-state'
import { showDetails } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { fuzzyScore, wordsOf } from './fuzzy'

/** A machine, object or cloud provider that the command palette can go to and offer actions for. */
export interface PaletteTarget {
  readonly subject: Subject
  /** The target's display name, such as `Pod web-1`. */
  readonly title: string
  /** The target's name in lowercase, for matching. */
  readonly name: string
  /** The machine of a component, which tells it apart from those of the same name. */
  readonly machine?: string
  readonly namespace: string
  /**
   * Whether the stage hides the target, like a system pod. Its actions are offered only if the
   * query names it.
   */
  readonly hidden?: boolean
}

export interface PaletteCommand extends PageAction {
  /** The object that the command acts on. Undefined if it has none, or only goes to it. */
  readonly target?: PaletteTarget
}

/** The palette offers actions for at most this many of the targets that the query names. */
const NAMED_TARGETS_MAX = 6
/**
 * The number of targets of each kind whose actions the palette offers even if the query doesn't
 * name them, so that a verb alone finds results.
 */
const TARGETS_PER_KIND_MAX = 12

/**
 * Returns the palette's targets: machines, the cloud provider, etcd, workloads, pods, Services,
 * namespaces and custom resources.
 */
export function paletteTargets(session: Session): readonly PaletteTarget[] {
  const { cluster, lab } = session
  const { showSystem } = viewStore(session.page).getState()
  const hidesMasters = areMastersHidden(session, session)
  const machines = (lab.get()?.machines ?? [])
    .filter(({ role }) => role !== 'client')
    .map(({ id, role }): PaletteTarget => {
      const subject = { kind: 'machine', key: id } as const
      const hidden = hidesMasters && role === 'master'
      return { subject, title: id, name: id, namespace: '', hidden }
    })
  const provider: PaletteTarget[] = lab.get()?.provider
    ? [{ subject: providerSubject, title: 'cloud provider', name: 'cloud', namespace: '' }]
    : []
  const components = Object.values(OPENED_COMPONENTS).flatMap((id): PaletteTarget[] => {
    const hosts = lab.get()?.machines.filter((each) => componentProcess(each, id)) ?? []
    const host = hosts.find((each) => componentProcess(each, id)?.state === 'running') ?? hosts[0]
    if (!host || hidesMasters) return []
    const { label } = componentCatalog[id]
    const subject = componentSubject(host.id, id)
    const title = `${label} on ${host.id}`
    return [{ subject, title, name: label.toLowerCase(), machine: host.id, namespace: '' }]
  })
  const objects = (all: readonly KubeObject[], kind: string, apiVersion: string): PaletteTarget[] =>
    all.map((object) => {
      const { name, namespace = '' } = object.metadata
      const subject = subjectOf({ ...object, kind, apiVersion })
      const hidden = !showSystem && isSystemNamespace(namespace)
      return { subject, title: `${kind} ${name}`, name: name.toLowerCase(), namespace, hidden }
    })
  return [
    ...machines,
    ...provider,
    ...components,
    ...objects(cluster.pods.all(), 'Pod', 'v1'),
    ...objects(cluster.deployments.all(), 'Deployment', 'apps/v1'),
    ...objects(cluster.services.all(), 'Service', 'v1'),
    ...objects(cluster.statefulSets.all(), 'StatefulSet', 'apps/v1'),
    ...objects(cluster.daemonSets.all(), 'DaemonSet', 'apps/v1'),
    ...objects(cluster.replicaSets.all(), 'ReplicaSet', 'apps/v1'),
    ...objects(cluster.jobs.all(), 'Job', 'batch/v1'),
    ...objects(cluster.cronJobs.all(), 'CronJob', 'batch/v1'),
    ...objects(cluster.persistentVolumeClaims.all(), 'PersistentVolumeClaim', 'v1'),
    ...objects(cluster.persistentVolumes.all(), 'PersistentVolume', 'v1'),
    ...objects(cluster.storageClasses.all(), 'StorageClass', 'storage.k8s.io/v1'),
    ...objects(cluster.namespaces.all(), 'Namespace', 'v1'),
    ...[...cluster.definitions.all(), ...cluster.customObjects.all()].flatMap((object) =>
      objects([object], object.kind ?? '', object.apiVersion ?? ''),
    ),
  ]
}

function go(page: Page, subject: Subject): void {
  showDetails(page, subject)
  leaveFocusFor(page, subject)
  page.stage?.reveal(subject)
}

export function goCommand(page: Page, { subject, title, namespace }: PaletteTarget): PageAction {
  const id = `go ${subject.kind} ${subject.key}`
  return {
    id,
    label: `Go to ${distinctName({ name: title, namespace })}`,
    group: 'Go to',
    run: () => go(page, subject),
  }
}

/**
 * Returns the actions of the targets that the query names, and of the first few visible targets of
 * each kind.
 */
export function actionCommands(
  session: Session,
  targets: readonly PaletteTarget[],
  words: readonly string[],
): PaletteCommand[] {
  const named = targets
    .map((target) => ({ one: target, points: nameScore(target, words) }))
    .filter(({ points }) => points > 0)
    .sort((a, b) => b.points - a.points)
    .slice(0, NAMED_TARGETS_MAX)
    .map(({ one: target }) => target)
  return [...new Set([...named, ...firstOfEachKind(targets)])].flatMap((target) =>
    commandsOf(session, target),
  )
}

function firstOfEachKind(targets: readonly PaletteTarget[]): readonly PaletteTarget[] {
  const counts = new Map<string, number>()
  return targets.filter(({ subject: { kind }, hidden }) => {
    if (hidden) return false
    const count = (counts.get(kind) ?? 0) + 1
    counts.set(kind, count)
    return count <= TARGETS_PER_KIND_MAX
  })
}

/**
 * Scores a target by the query word that best matches its name, since any word may be the name and
 * the rest the action.
 */
function nameScore({ name, hidden }: PaletteTarget, words: readonly string[]): number {
  let best = 0
  for (const word of words) {
    if (word.length < 2 && word !== name) continue
    // A target that the stage hides, such as a system pod, matches only by name prefix, never
    // fuzzily.
    const canMatch = !hidden || name.startsWith(word)
    const points = name === word ? 200 : canMatch ? (fuzzyScore(name, [word]) ?? 0) : 0
    if (points > best) best = points
  }
  return best
}

/** Whether a query has the target's whole name, and another word that can be an action's. */
export function asksForActionOn(target: PaletteTarget, words: readonly string[]): boolean {
  const titleWords = wordsOf(distinctName({ ...target, name: target.title }))
  const isNamed = words.includes(target.machine ?? target.name)
  return isNamed && words.some((word) => !titleWords.includes(word))
}

function commandsOf(session: Session, target: PaletteTarget): PaletteCommand[] {
  const { subject, title, namespace } = target
  const group = distinctName({ name: title, namespace })
  const toCommands = (action: ObjectAction): PaletteCommand[] =>
    action.children && !action.disabled
      ? action.children.flatMap(toCommands)
      : [
          {
            id: `do ${subject.kind} ${subject.key} ${action.id}`,
            label: `${group}: ${action.label}`,
            group,
            disabled: action.disabled,
            run: action.run,
            target,
          },
        ]
  return actionsFor(session, subject)
    .filter(({ owner, id }) => !owner && id !== 'inspect')
    .flatMap(toCommands)
}

const SCALE = /^scale\s+(?<name>\S+)\s+(?:to\s+)?(?<count>\d{1,5})$/i

/**
 * Parses a query such as `scale web to 5` into one command per Deployment or StatefulSet of that
 * name.
 */
export function scaleCommands(session: Session, query: string): PageAction[] {
  const { name = '', count = '' } = SCALE.exec(query.trim())?.groups ?? {}
  if (name === '') return []
  const { deployments, statefulSets } = session.cluster
  const found = [
    ...deployments.all().map((object) => workloadOf('Deployment', keyOf(object))),
    ...statefulSets.all().map((object) => workloadOf('StatefulSet', keyOf(object))),
  ].filter((workload) => workload.name === name)
  return found.map((workload) => ({
    id: `scale ${workload.path} ${count}`,
    label: `Scale ${workload.kind} ${distinctName({ ...workload, name })} to ${count}`,
    group: `${workload.kind} ${name}`,
    run: () => void scaleTo(session, workload, Number(count)),
  }))
}
