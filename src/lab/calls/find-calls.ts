// Finds a stand-in's calls, for the engine and for the App view.
import type { Service } from '../../api/generated/core-v1'
import { groupBy } from '../../std/group-by'
import { type Address, addressesIn } from './addresses'
import { type CallEntry, callsAnnotation, isPort, parseCalls } from './annotation'
import type { Call, Caller, CallTarget, Services } from './call'
import { demoOf } from './demos'
import { isDatabase, isTelemetry, meaningOf, usualPort, wordsOf } from './keys'
import { maskPasswords } from './mask'
import { namespaceOf, ServiceIndex } from './service-index'
import { type Setting, settingsOf } from './settings'

/** The most calls of one container. */
const callsMax = 50
const lineLengthMax = 200

/** Matches the hosts of the pod itself, and the values that people and Kubarium use as blanks. */
const noHost =
  /^(localhost|127\.[\d.]+|0\.0\.0\.0|\d+|true|false|none|null|dummy|placeholder|todo|x+|(change|replace|your)-?[a-z-]*)$/
/** Matches the names of programs that call the app's own site. */
const callsSite = /gateway|proxy|bff|load|traffic|bot|test|monitor/
const webPorts: ReadonlyMap<string, number> = new Map(
  Object.entries({ http: 80, ws: 80, https: 443, wss: 443 }),
)
const notSimulated: CallTarget = { type: 'not simulated' }

interface Scope {
  readonly caller: Caller
  readonly index: ServiceIndex
}

/**
 * Returns a container's calls, at most one for each Service, in the order of its configuration. It
 * doesn't check that the container is a stand-in.
 */
export function findCalls(caller: Caller, services: Services): readonly Call[] {
  const scope = { caller, index: ServiceIndex.of(services) }
  const annotation = caller.metadata.annotations?.[callsAnnotation]
  const calls =
    annotation === undefined
      ? withDemo(scope, guessCalls(scope))
      : parseCalls(String(annotation ?? '')).entries.map(
          (entry): Call => ({
            ...entry,
            ...locate(scope, entry, true),
            source: { type: 'annotation' },
          }),
        )
  const isMade = ({ target }: Call) => target.type !== 'not simulated'
  return [...calls.filter(isMade), ...calls.filter((call) => !isMade(call))].slice(0, callsMax)
}

/** Whether a Service leads to the caller's pod. Without one, no request arrives to cause its calls. */
export const hasService = (caller: Caller, services: Services): boolean =>
  ServiceIndex.of(services)
    .inNamespace(caller.namespace)
    .some((service) => selects(service, caller) && !isForMetrics(service))

function selects(service: Service, { namespace, metadata }: Caller): boolean {
  const selector = Object.entries(service.spec?.selector ?? {})
  return (
    namespaceOf(service) === namespace &&
    selector.length > 0 &&
    selector.every(([key, value]) => metadata.labels?.[key] === value)
  )
}

const isForMetrics = ({ spec }: Service): boolean =>
  (spec?.ports ?? []).every(({ name = '' }) => isTelemetry(wordsOf(name)))

const targetKey = ({ target, host }: Call): string =>
  target.type === 'not simulated' ? host : `${target.namespace}/${target.name}`

type Location = Pick<Call, 'target' | 'port'>

/**
 * Finds the target of a host and a port. A missing Service is a mistake if it `mustExist` or has a
 * near match. `likelyPort` chooses among a Service's ports.
 */
function locate(
  { caller, index }: Scope,
  { host, port }: Pick<CallEntry, 'host' | 'port'>,
  mustExist: boolean,
  likelyPort?: number,
): Location {
  const named = index.resolve(host, caller.namespace)
  if (!named) return { target: notSimulated, port }
  const { service, ...name } = named
  if (!service) {
    const near = index.nearMatch(named)
    if (!near || selects(near, caller)) {
      return { target: mustExist ? { type: 'missing', ...name } : notSimulated, port }
    }
    const suffix = namespaceOf(near) === caller.namespace ? '' : `.${namespaceOf(near)}`
    return { target: { type: 'missing', ...name, nearMatch: near.metadata.name + suffix }, port }
  }
  const { selector, clusterIP, ports = [], externalName } = service.spec ?? {}
  const alias = externalName ? index.resolve(externalName, caller.namespace)?.service : undefined
  if (alias && !alias.spec?.externalName) {
    return locate({ caller, index }, { host: externalName!, port }, mustExist, likelyPort)
  }
  // A Service without a selector leads out of the cluster, and UDP has no response.
  const isUdp = ports.length > 0 && ports.every(({ protocol }) => protocol === 'UDP')
  if (!selector || isUdp) return { target: notSimulated, port }
  // A headless Service translates no ports, so a client uses those of the pods.
  const isHeadless = clusterIP === 'None'
  const open = ports
    .toSorted(
      (a, b) =>
        Number(isTelemetry(wordsOf(a.name ?? ''))) - Number(isTelemetry(wordsOf(b.name ?? ''))),
    )
    .map((each) =>
      isHeadless && typeof each.targetPort === 'number' ? each.targetPort : each.port,
    )
  const chosen = port ?? open.find((each) => each === likelyPort) ?? open[0] ?? likelyPort
  if (chosen === undefined) return { target: notSimulated, port }
  const type = isHeadless || open.includes(chosen) ? 'service' : 'wrong port'
  return { target: { type, ...name }, port: chosen }
}

function guessCalls(scope: Scope): readonly Call[] {
  const settings = settingsOf(scope.caller)
  const ports = new Map<string, number>()
  for (const { key, value } of settings) {
    const words = wordsOf(key)
    if (words.at(-1) === 'port' && isPort(Number(value)))
      ports.set(words.slice(0, -1).join(' '), Number(value))
  }
  const found = settings
    .filter(({ key }) => !meaningOf(key).isNotCalled)
    .flatMap((setting) =>
      addressesIn(setting.key, setting.value).map((address) => ({ setting, address })),
    )
  const serviceOf = ({ host }: Address) =>
    scope.index.resolve(host, scope.caller.namespace)?.service
  const isOwn = (address: Address) => {
    const service = serviceOf(address)
    return service !== undefined && selects(service, scope.caller)
  }
  // An object that has the workload's own address is meant for other workloads too.
  const shared = new Set(
    found.flatMap(({ setting, address }) =>
      setting.isBulk && isOwn(address) ? setting.path[1] : [],
    ),
  )
  const calls = found.flatMap(({ setting, address }) => {
    if (noHost.test(address.host) || isOwn(address)) return []
    const isWeak = setting.isBulk === true && shared.has(setting.path[1])
    return guessCall(scope, { setting, address, ports, isWeak }) ?? []
  })
  return [...groupBy(calls, targetKey).values()].map(merge)
}

interface Mention {
  readonly setting: Setting
  readonly address: Address
  /** The values of keys such as `DB_PORT`, by their stem. */
  readonly ports: ReadonlyMap<string, number>
  readonly isWeak: boolean
}

/** Undefined if the address is no call. */
function guessCall(scope: Scope, { setting, address, ports, isWeak }: Mention): Call | undefined {
  const { key, type, path, from } = setting
  const { host, scheme, isCertain } = address
  const { stem, isSite, isHost } = meaningOf(key)
  const words = [...wordsOf(scheme), ...wordsOf(key)]
  // `PORT` beside `HOST` is as often the program's own port.
  const port = address.port ?? (stem ? ports.get(stem) : undefined) ?? webPorts.get(scheme)
  const isData = isDatabase(words, port) && !webPorts.has(scheme)
  const likelyPort = ports.get(stem) ?? usualPort(words)
  const location = locate(scope, { host, port }, isData && isCertain, likelyPort)
  const { target } = location
  const isFound = target.type === 'service'
  if (!isFound && !isCertain) return undefined
  // Files and scripts are full of links that no program follows.
  if (target.type === 'not simulated' && type !== 'variable' && isHost !== 'yes') return undefined
  if (isSite && !isData && (!isFound || isLinkToSite(scope.caller, stem))) return undefined
  if (isFound && target.name === 'kubernetes') return undefined
  const isReport = isTelemetry([...wordsOf(key), ...wordsOf(host.split('.')[0]!)]) && !isData
  const line = setting.line && maskPasswords(setting.line).slice(0, lineLengthMax)
  return {
    host,
    ...location,
    isOptional: isReport || address.hasAlternatives || (isWeak && !isData),
    source: { type, name: key, line, path, from },
  }
}

/** Whether a key such as `FRONTEND_URL` is for links and redirects, as it is in most programs. */
const isLinkToSite = ({ container, metadata }: Caller, stem: string): boolean =>
  !['', 'base', 'server'].includes(stem) &&
  !callsSite.test([container.name, container.image, ...Object.values(metadata.labels ?? {})].join())

/** Makes one call of the mentions of one target, from the mention that works and is required. */
function merge(calls: readonly Call[]): Call {
  const rank = ({ target, isOptional }: Call) =>
    (target.type === 'service' ? 0 : 2) + Number(isOptional)
  const best = calls.toSorted((a, b) => rank(a) - rank(b))[0]!
  const pods = new Set(calls.flatMap(({ host }) => /^[^.]+-\d+\./.exec(host) ?? []))
  if (best.target.type !== 'service' || pods.size < 2) return best
  // A client that lists the pods of a StatefulSet needs any one of them.
  return { ...best, host: best.host.replace(/^[^.]+-\d+\./, ''), isOptional: false }
}

function withDemo(scope: Scope, guessed: readonly Call[]): readonly Call[] {
  const demo = demoOf(scope.caller.container.image ?? '')
  if (!demo) return guessed
  const isCalled = ({ host }: Call) => !demo.neverCalls?.includes(host.split('.')[0]!)
  const calls = new Map(guessed.filter(isCalled).map((call) => [targetKey(call), call]))
  for (const entry of parseCalls(demo.calls).entries) {
    const location = locate(scope, entry, isDatabase([], entry.port))
    const call: Call = { ...entry, ...location, source: { type: 'demo', url: demo.source } }
    const known = calls.get(targetKey(call))
    // The manifest may have replaced the default host with another.
    const isReplaced = guessed.some(({ port }) => port === entry.port || entry.port === undefined)
    if (known) calls.set(targetKey(call), { ...known, isOptional: entry.isOptional })
    else if (call.target.type === 'service' || !isReplaced) calls.set(targetKey(call), call)
  }
  return [...calls.values()]
}
