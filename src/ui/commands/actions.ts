import {
  Bomb,
  FileCode2,
  HeartCrack,
  LogOut,
  PackagePlus,
  Route,
  Search,
  Send,
  SquareTerminal,
  Trash2,
  Unplug,
  Waypoints,
} from 'lucide-react'
import type { Pod } from '#engine/api/generated/core-v1'
import { splitKey } from '#engine/api/object'
import { isEmbedded } from '../base/modes/embedded'
import { viewsOf } from '../kinds/cluster/views'
import { containerViews, runningContainers, unpulledContainers } from '../kinds/pod/container-view'
import { isRunning } from '../kinds/pod/phase'
import { needing, supported } from '../session/capabilities'
import { namespaceSuffix } from '../session/objects/listed-objects'
import { kindTitle, pathOfSubject, subjectOfPath } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import type { Subject } from '../session/subject'
import { showDetails } from '../session/view/ui-state'
import { serviceAccountActions } from './access/access-actions'
import { type ObjectAction, submenu } from './action'
import { browserAction } from './browser/browser-action'
import { closeUpActions, labelsActions } from './close-up-actions'
import { openConnectionTest } from './connection-test'
import { componentActions } from './machines/component-actions'
import { machineActions } from './machines/machine-actions'
import { setLinkCut } from './machines/machine-commands'
import { providerActions } from './machines/provider-actions'
import { deleteObject } from './objects/delete-object'
import { editYaml } from './objects/edit-yaml'
import { registryActions } from './registry-actions'
import { sendServiceRequest } from './service-request'
import { shellStore } from './shell/shell-state'
import { outOfServiceActions, storageActions } from './storage-actions'
import { storyActions } from './story-actions'
import { sendVisitorsAction } from './visitors'
import { addCallActions, callActions } from './workloads/call-actions'
import { openDescribeImageDialog } from './workloads/describe-image'
import { crashContainer, evictPod } from './workloads/pod-commands'
import { topOwnerOf, workloadAt, workloadOf } from './workloads/workload'
import { workloadActions } from './workloads/workload-actions'

export type { ObjectAction } from './action'

/** The actions that are currently available for a subject, in menu order. */
export function actionsFor(session: Session, subject: Subject): readonly ObjectAction[] {
  const inspect: ObjectAction = {
    id: 'inspect',
    opensPanel: true,
    label: 'Show details',
    icon: Search,
    section: 'look',
    run: () => showDetails(session.page, subject),
  }
  const actions = [
    inspect,
    ...closeUpActions(session, subject),
    ...labelsActions(session, subject),
    ...storyActions(session, subject),
    ...kindActions(session, subject),
  ]
  return supported(session, actions).filter(({ opensPanel }) => !(opensPanel && isEmbedded))
}

function kindActions(session: Session, subject: Subject): readonly ObjectAction[] {
  const { kind, key } = subject
  switch (kind) {
    case 'machine':
      return [
        ...machineActions(session, key),
        ...outOfServiceActions(session, key),
        ...nodeActions(session, subject),
      ]
    case 'component':
      return needing('faults', componentActions(session, key))
    case 'pod':
      return podActions(session, subject)
    case 'service':
      return [...serviceActions(session, key), ...objectActions(session, subject)]
    case 'deployment': {
      const workload = workloadOf('Deployment', key)
      return [...workloadActions(session, workload), ...objectActions(session, subject)]
    }
    case 'object': {
      const workload = workloadAt(key)
      const actions = workload ? workloadActions(session, workload) : []
      return [
        ...actions,
        ...entryPointActions(session, key),
        ...needing('impersonation', serviceAccountActions(session, key)),
        ...storageActions(session, key),
        ...objectActions(session, subject),
      ]
    }
    case 'wire':
      return [...callActions(session, key), ...linkActions(session, key)]
    case 'provider':
      return needing('faults', providerActions(session))
    case 'graph':
      return []
  }
}

function podActions(session: Session, subject: Subject): readonly ObjectAction[] {
  const { key } = subject
  const pod = session.cluster.pods.get(key)
  const path = pathOfSubject(subject)
  if (!pod || !path) return []
  const isTerminating = pod.metadata.deletionTimestamp !== undefined
  const running = isRunning(pod)
  const actions: ObjectAction[] = [
    ...describeActions(session, pod),
    browserAction(session, subject, running ? undefined : 'Not running'),
    shellAction(session, key, pod),
    crashAction(session, key),
    connectionTestAction(session, { from: `pod/${key}` }, running ? undefined : 'Not running'),
    {
      id: 'delete',
      label: 'Delete',
      icon: Trash2,
      section: 'pod',
      danger: true,
      primary: true,
      disabled: isTerminating ? 'Being deleted' : undefined,
      run: () => void deleteObject(session, { path, subject }),
    },
    {
      id: 'delete-now',
      label: 'Force delete',
      icon: Trash2,
      section: 'pod',
      danger: true,
      run: () => void deleteObject(session, { path, subject, isForced: true }),
    },
    {
      id: 'evict',
      label: 'Evict',
      icon: LogOut,
      section: 'pod',
      run: () => void evictPod(session, key),
    },
    ...registryActions(session, pod, subject),
    editAction(session, subject, path),
  ]
  const owner = topOwnerOf(session, pod)
  if (!owner) return [...actions, ...addCallActions(session, pod)]
  const ownerActions = workloadActions(session, owner).map((action) => ({
    ...action,
    owner: true,
    common: false,
  }))
  return [...actions, ...ownerActions]
}

/**
 * Offers Describe image for a pod whose image can't be pulled, since the image may be the user's
 * own.
 */
function describeActions(session: Session, pod: Pod): readonly ObjectAction[] {
  return unpulledContainers(pod)
    .slice(0, 1)
    .map(({ container, isTagMissing }) => ({
      id: 'describe-image',
      needs: 'setup',
      label: 'Describe image…',
      icon: PackagePlus,
      section: 'pod',
      primary: !isTagMissing,
      common: true,
      run: () => void openDescribeImageDialog(session, pod, container),
    }))
}

function shellAction(session: Session, key: string, pod: Pod): ObjectAction {
  const running = containerViews(pod).filter(({ startedAt }) => startedAt !== undefined)
  const names = running.map(({ container }) => container.name)
  const entry = {
    id: 'shell',
    opensPanel: true,
    needs: 'terminal',
    label: 'Open a shell',
    icon: SquareTerminal,
    section: 'pod',
    common: true,
    disabled: names.length === 0 ? 'No running container' : undefined,
  } as const
  const openIn = (name: string) => () =>
    shellStore(session).getState().open({ pod: key, container: name })
  if (names.length < 2) return { ...entry, run: openIn(names[0] ?? '') }
  return submenu(
    entry,
    names.map((name) => ({
      id: `shell ${name}`,
      label: `Open a shell in ${name}`,
      icon: SquareTerminal,
      section: 'pod',
      run: openIn(name),
    })),
  )
}

function crashAction(session: Session, key: string): ObjectAction {
  const pod = session.cluster.pods.get(key)
  const node = pod?.spec?.nodeName
  const isOff = session.lab.get()?.machines.some(({ id, power }) => id === node && power === 'off')
  const running = pod && !isOff ? runningContainers(pod) : []
  const entry = {
    id: 'crash',
    needs: 'faults',
    label: 'Crash container',
    icon: Bomb,
    section: 'pod',
    danger: true,
    primary: true,
    disabled: running.length === 0 ? 'No running container' : undefined,
  } as const
  if (running.length < 2) {
    return { ...entry, run: () => void crashContainer(session, key, running[0] ?? '') }
  }
  return submenu(
    entry,
    running.map((name) => ({
      id: `crash ${name}`,
      label: `Crash ${name}`,
      icon: HeartCrack,
      section: 'pod',
      danger: true,
      run: () => void crashContainer(session, key, name),
    })),
  )
}

function serviceActions(session: Session, key: string): readonly ObjectAction[] {
  const service = session.cluster.services.get(key)
  const port = service?.spec?.ports?.[0]?.port
  return [
    browserAction(session, { kind: 'service', key }, port === undefined ? 'No port' : undefined),
    {
      id: 'request',
      needs: 'traffic',
      label: 'Send request',
      icon: Send,
      section: 'pod',
      primary: true,
      disabled: port === undefined ? 'No port' : undefined,
      run: () => void sendServiceRequest(session, key),
    },
    sendVisitorsAction(session, key),
    connectionTestAction(
      session,
      { to: targetOf(key, port) },
      port === undefined ? 'No port' : undefined,
    ),
  ]
}

/** Offers to test a connection from the internet to an Ingress or a Gateway. */
function entryPointActions(session: Session, path: string): readonly ObjectAction[] {
  const entryPoint = viewsOf(session).entryPoints.get().get(path)
  if (!entryPoint) return []
  const [to] = entryPoint.urls
  return [
    browserAction(session, subjectOfPath(path), to ? undefined : 'No address'),
    {
      ...connectionTestAction(
        session,
        { from: 'internet', to },
        to === undefined ? 'No address' : undefined,
      ),
      primary: true,
    },
    sendVisitorsAction(session, path),
  ]
}

/** A Service's address for a connection test: `web.default:8080`. */
function targetOf(key: string, port = 80): string {
  const { namespace, name } = splitKey(key)
  return `${name}.${namespace}${port === 80 ? '' : `:${port}`}`
}

/** The action that opens the connection test with its source or target filled in. */
function connectionTestAction(
  session: Session,
  prefill: { readonly from?: string; readonly to?: string | undefined },
  disabled: string | undefined,
): ObjectAction {
  return {
    id: 'test-connection',
    opensPanel: true,
    needs: 'traffic',
    label: 'Test a connection…',
    icon: Route,
    section: 'pod',
    common: true,
    disabled,
    run: () => {
      const { from, to } = prefill
      openConnectionTest(session, { ...(from && { from }), ...(to && { to }) })
    },
  }
}

/** The actions for any API object: Edit YAML and Delete. */
function objectActions(session: Session, subject: Subject): readonly ObjectAction[] {
  const path = pathOfSubject(subject)
  if (!path) return []
  return [
    editAction(session, subject, path),
    {
      id: 'delete',
      label: `Delete ${kindTitle(subject)}${namespaceSuffix(session.cluster, path)}`,
      icon: Trash2,
      section: 'object',
      danger: true,
      run: () => void deleteObject(session, { path, subject }),
    },
  ]
}

function editAction(session: Session, subject: Subject, path: string): ObjectAction {
  return {
    id: 'edit-yaml',
    opensPanel: true,
    label: 'Edit YAML',
    icon: FileCode2,
    section: 'object',
    run: () => void editYaml(session, path, subject),
  }
}

/**
 * The actions for a machine's Node object. Delete is offered only if the machine is off or removed,
 * since its Node stays until the user deletes it.
 */
function nodeActions(session: Session, subject: Subject): readonly ObjectAction[] {
  if (!session.cluster.nodes.get(subject.key)) return []
  const machine = session.lab.get()?.machines.find(({ id }) => id === subject.key)
  const [edit, remove] = objectActions(session, subject)
  if (!edit || !remove) return []
  const isOff = !machine || machine.power === 'off'
  return isOff ? [edit, { ...remove, label: 'Delete Node object' }] : [edit]
}

const LINK_KEY = /^[^:]+:(?<from>[^>]+)>(?<to>[^>]+)$/

/**
 * The actions for a line on the stage. A network link between machines can be cut or restored, and
 * a line from a Service to an endpoint offers a connection test.
 */
function linkActions(session: Session, key: string): readonly ObjectAction[] {
  const { from = '', to = '' } = LINK_KEY.exec(key)?.groups ?? {}
  const service = key.startsWith('endpoint:') ? session.cluster.services.get(from) : undefined
  if (service) {
    const port = service.spec?.ports?.[0]?.port
    const disabled = port === undefined ? 'No port' : undefined
    return [
      { ...connectionTestAction(session, { to: targetOf(from, port) }, disabled), primary: true },
    ]
  }
  const machines = session.lab.get()?.machines ?? []
  const ends = [from, to].map((id) => machines.find((machine) => machine.id === id))
  if (!ends[0] || !ends[1]) return []
  const isCut = (a: string, b: string) =>
    machines.some((m) => m.id === a && m.links.some((l) => l.to === b && l.state === 'cut'))
  const cuts = [isCut(from, to), isCut(to, from)]
  const actions: ObjectAction[] = []
  const section = 'network'
  const run = (both: boolean, cut: boolean) => () =>
    void setLinkCut(session, { from, to, both }, cut)
  if (cuts.includes(false)) {
    const label = 'Cut connection'
    actions.push({
      id: 'cut',
      needs: 'faults',
      label,
      icon: Unplug,
      section,
      danger: true,
      primary: true,
      run: run(true, true),
    })
  }
  if (!cuts[0]) {
    const label = `Cut only ${from} → ${to}`
    actions.push({
      id: 'cut-one',
      needs: 'faults',
      label,
      icon: Unplug,
      section,
      danger: true,
      run: run(false, true),
    })
  }
  if (cuts.includes(true)) {
    const label = 'Restore connection'
    actions.push({
      id: 'heal',
      needs: 'faults',
      label,
      icon: Waypoints,
      section,
      primary: true,
      run: run(true, false),
    })
  }
  return actions
}
