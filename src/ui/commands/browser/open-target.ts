// Finds the URL at which the user's computer reaches an object, with a port-forward if it needs one.
import type { Service } from '#engine/api/generated/core-v1'
import { splitKey } from '#engine/api/object'
import { anyWorker } from '#engine/lab/commands/commands'
import { serviceEntrance } from '#engine/lab/entrances/entrances'
import { webPortOf } from '#engine/lab/entrances/main-entrance'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import { onlyNodeOf } from '#engine/lab/machine-roles'
import { viewsOf } from '../../kinds/cluster/views'
import { visitorsOf } from '../../kinds/traffic/visitors'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import type { Subject } from '../../session/subject'
import { notify } from '../../session/view/ui-state'
import { inNamespace } from '../kubectl'
import { typeLines } from '../shell/shell-keyboard'
import { shellStore } from '../shell/shell-state'
import { openPage } from './browser-commands'

interface Forward {
  /** The local port. Undefined if the command failed, which its shell then shows. */
  readonly port: Promise<string | undefined>
  /** Presses Ctrl+C, and resolves once the command has ended. */
  stop(): Promise<void>
}

/** Each running port-forward that was started here, by its line without the local port. */
const forwardsOf = perSession(() => new Map<string, Forward>())

interface ForwardTarget {
  readonly subject: Subject
  readonly port: number
}

/** The target of each port-forward that was started here, by its local port, also once it has ended. */
const targetsOf = perSession(() => new Map<number, ForwardTarget>())

export async function openTarget(session: Session, target: Subject | string): Promise<void> {
  const url = await (typeof target === 'string'
    ? visitUrl(session, target)
    : subjectUrl(session, target))
  if (url) openPage(session, { url })
}

/** Visitors may come from inside the cluster, where they use a Service's name or cluster IP. */
async function visitUrl(session: Session, url: string): Promise<string | undefined> {
  const [, hostname = '', path = ''] = /^(?:\w+:\/\/)?([^:/]*)[^/]*\/?(.*)/.exec(url) ?? []
  const [name, namespace = 'default'] = hostname.split('.')
  const { services } = session.cluster
  const service =
    services.get(`${namespace}/${name}`) ??
    services.all().find(({ spec }) => spec?.clusterIP === hostname)
  if (!service) return url
  const home = await serviceUrl(session, service)
  return home && home + path
}

async function subjectUrl(session: Session, { kind, key }: Subject): Promise<string | undefined> {
  if (kind === 'pod') return forward(session, { kind, key }, await podPort(session, key))
  const service = session.cluster.services.get(key)
  if (service) return serviceUrl(session, service)
  const entrance = visitorsOf(session)
    .get()
    ?.entrances.find((one) => one.key === key)
  return (entrance ?? viewsOf(session).entryPoints.get().get(key))?.urls[0]
}

async function serviceUrl(session: Session, service: Service): Promise<string | undefined> {
  const host = onlyNodeOf(session.lab.get()?.machines ?? [])?.ip ?? anyWorker
  const { from, urls, key } = serviceEntrance(service, host)
  if (from === 'internet') return urls[0]
  return forward(session, { kind: 'service', key }, webPortOf(service)?.port)
}

/** Prefers the ports that the pod declares. Many declare none, because the field is optional. */
async function podPort(session: Session, key: string): Promise<number | undefined> {
  const declared = (session.cluster.pods.get(key)?.spec?.containers ?? [])
    .flatMap(({ ports = [] }) => ports)
    .map((port) => ({ ...port, port: port.containerPort }))
  const inspected = await session.engine.lab.inspect({ kind: 'pod', ...splitKey(key) })
  const listening = ((inspected as PodInspection | undefined)?.containers ?? [])
    .flatMap(({ contents }) => contents?.ports ?? [])
    .flatMap((port) => (Number(port) ? { port: Number(port) } : []))
  return webPortOf({ spec: { ports: declared.length > 0 ? declared : listening } })?.port
}

/** kubectl chooses the local port, so 8080 stays free for the user's own commands. */
async function forward(session: Session, subject: Subject, port: number | undefined) {
  const { name } = splitKey(subject.key)
  if (port === undefined) return void notify(session.page, `${name} has no TCP port to open.`)
  const local = await ensureForward(session, { subject, port })
  return local && `${[443, 8443].includes(port) ? 'https' : 'http'}://localhost:${local}/`
}

/** Whether the page started the port-forward of a local port, and its pod or Service exists. */
export function canRestartForward(session: Session, localPort: number): boolean {
  const { subject } = targetsOf(session).get(localPort) ?? {}
  const { pods, services } = session.cluster
  return !!subject && (subject.kind === 'pod' ? pods : services).get(subject.key) !== undefined
}

/** Starts a port-forward again on its earlier port, and reloads the page. A running one is used instead. */
export async function restartForward(session: Session, localPort: number): Promise<void> {
  const target = targetsOf(session).get(localPort)
  const local = target && (await ensureForward(session, target, localPort))
  const url = session.lab.get()?.browser?.url
  if (local && url) openPage(session, { url: url.replace(`:${localPort}`, `:${local}`) })
}

function forwardLine({ subject: { kind, key }, port }: ForwardTarget, localPort?: number): string {
  const { namespace, name } = splitKey(key)
  const ports = `${localPort ?? ''}:${port}`
  return ['kubectl port-forward', `${kind}/${name}`, ports, ...inNamespace(namespace)].join(' ')
}

/** Starts a port-forward unless the target has one that still leads to a pod. Resolves to its `port`. */
async function ensureForward(session: Session, target: ForwardTarget, localPort?: number) {
  const forwards = forwardsOf(session)
  const id = forwardLine(target)
  const earlier = forwards.get(id)
  if (earlier && hasLostPod(session, await earlier.port)) await earlier.stop()
  const onEnd = () => forwards.delete(id)
  if (!forwards.has(id))
    forwards.set(id, startForward(session, forwardLine(target, localPort), onEnd))
  const local = await forwards.get(id)?.port
  if (local) targetsOf(session).set(Number(local), target)
  return local
}

/** kubectl notices that its pod is gone only at the next connection, which then fails. */
function hasLostPod({ lab, cluster }: Session, port: string | undefined): boolean {
  const found = lab.get()?.portForwards?.find(({ localPort }) => localPort === Number(port))
  return found !== undefined && cluster.pods.get(found.pod)?.metadata.uid !== found.podUid
}

function startForward(session: Session, line: string, onEnd: () => void): Forward {
  const tab = shellStore(session).getState().showWithoutFocus()
  const interruption = new AbortController()
  let ended: Promise<void>
  const port = new Promise<string | undefined>((resolve) => {
    let output = ''
    let found: string | undefined
    const listenTo = () => (bytes: Uint8Array) => {
      if (found) return
      output += new TextDecoder().decode(bytes)
      found = /Forwarding from 127\.0\.0\.1:(\d+) /.exec(output)?.[1]
      if (found) resolve(found)
    }
    ended = typeLines(session, [line], { tab, listenTo, signal: interruption.signal }).then(() => {
      onEnd()
      resolve(undefined)
    })
  })
  return {
    port,
    stop() {
      interruption.abort()
      return ended
    },
  }
}
