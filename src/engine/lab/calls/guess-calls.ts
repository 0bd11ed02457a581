// Decides which addresses in a container's configuration are calls, and which of those are required.
import { groupBy } from '../../std/group-by'
import type { Caller, ServiceCall } from './call'
import { isTelemetry, meaningOf, wordsOf } from './keys'
import { locate, namesOf, type Scope, selects, targetKey } from './locate'
import { maskPasswords } from './mask'
import { type AddressMention, mentionsIn } from './mentions'
import { isOtherProtocol } from './protocol-ports'
import { shortRepository } from './repository-patterns'
import { settingsOf } from './settings'
import { isTolerant } from './stand-in-images'

const lineLengthMax = 200
/** A shared object that names this many Services of the app is a directory, not a list of calls. */
const directorySizeMin = 4

/** Matches the hosts of the pod itself, and the values that people and Kubarium use as blanks. */
const noHost =
  /^(localhost|127\.[\d.]+|0\.0\.0\.0|\d+|true|false|none|null|dummy|placeholder|todo|x+|(change|replace|your)-?[a-z-]*)$/
/** Matches the names of programs that call the app's own site. */
const siteCaller = /gateway|proxy|bff|load|traffic|bot\b|\btest|monitor/
const frontEnd = /front|\bweb|\bui\b|portal|(^|,)(shop|site|store)(,|$)/
const podName = /^[^.]+-\d+\./

export function guessCalls(scope: Scope): readonly ServiceCall[] {
  const mentions = mentionsIn(settingsOf(scope.caller)).filter(({ host }) => !noHost.test(host))
  const bySource = groupBy(mentions, ({ setting }) => (setting.isBulk ? setting.path.join() : ''))
  const calls = [...bySource].flatMap(([source, all]) => {
    const others = all.filter((mention) => !isOwn(scope, mention))
    const found = others.flatMap((mention) => guessCall(scope, mention) ?? [])
    // An object that has the workload's own address is meant for other workloads too.
    const isShared = others.length < all.length
    return source === '' ? found : fromWholeObject(scope, found, isShared)
  })
  const merged = [...groupBy(calls, targetKey).values()].map(merge)
  // A name that resembles a working call's is an alias, such as that of an nginx `upstream`.
  const called = new Set(
    merged.flatMap(({ target }) => (target.type === 'service' ? target.name : [])),
  )
  return merged.filter(
    ({ target }) => target.type !== 'missing' || !called.has(target.nearMatch?.split('.')[0] ?? ''),
  )
}

function isOwn({ caller, index }: Scope, { host }: AddressMention): boolean {
  const service = index.resolve(host, caller.namespace)?.service
  return service !== undefined && selects(service, caller)
}

/**
 * Weighs the calls from an object that the container takes whole. A front end calls the services that
 * a shared object lists. A backend or a queue's worker calls few of them.
 */
function fromWholeObject(
  scope: Scope,
  calls: readonly ServiceCall[],
  isShared: boolean,
): readonly ServiceCall[] {
  const { caller, index } = scope
  const all = index.inNamespace(caller.namespace)
  const own = all.filter((service) => selects(service, caller))
  if (!isShared && own.length > 0) return calls
  const exposed = all.filter(({ spec }) => ['NodePort', 'LoadBalancer'].includes(spec?.type ?? ''))
  const isExposed = exposed.length > 0 && exposed.every((service) => own.includes(service))
  if (isExposed || siteCaller.test(namesOf(scope.caller)) || frontEnd.test(namesOf(scope.caller)))
    return calls
  const isSibling = ({ target, port = 0, isOptional }: ServiceCall) =>
    target.type === 'service' && !isOptional && !isOtherProtocol(port)
  const isDirectory = new Set(calls.filter(isSibling).map(targetKey)).size + 1 >= directorySizeMin
  return calls.flatMap((call) => {
    if (!isSibling(call)) return call
    return isDirectory ? [] : { ...call, isOptional: isShared }
  })
}

/** Undefined if the address is no call. */
function guessCall(scope: Scope, mention: AddressMention): ServiceCall | undefined {
  const { setting, host, port, likelyPort, isCertain, isData } = mention
  const { key, type } = setting
  const { stem, isSite, isHost } = meaningOf(key)
  const location = locate(scope, { host, port, likelyPort, mustExist: isData && isCertain })
  const { target } = location
  const isFound = target.type === 'service'
  if (!isFound && !isCertain) return undefined
  // Files and scripts are full of links that no program follows.
  if (target.type === 'not simulated' && type !== 'variable' && isHost !== 'yes') return undefined
  // Most programs use a key such as `FRONTEND_URL` only for links and redirects.
  const isLink = !['', 'base', 'server'].includes(stem) && !siteCaller.test(namesOf(scope.caller))
  if (isSite && !isData && (!isFound || isLink)) return undefined
  if (isFound && target.name === 'kubernetes') return undefined
  const isReport = isTelemetry([...wordsOf(key), ...wordsOf(host.split('.')[0]!)]) && !isData
  const repository = shortRepository(String(scope.caller.container.image))
  const isOptional = isReport || mention.hasAlternatives || isTolerant(repository)
  if (target.type === 'not simulated' && !isOptional && mustBeService(scope.caller, mention)) {
    const missing = locate(scope, { host, port, likelyPort, mustExist: true })
    // Many apps keep the address of a part that is turned off, so this guess fails no request.
    if (missing.target.type === 'missing') return callOf(mention, missing, true)
  }
  return callOf(mention, location, isOptional)
}

/**
 * Whether a variable has an address that only a Service can provide: a name without a dot. Without a
 * port, such a word may be a program or a path, as in `WSGI_SERVER=gunicorn`.
 */
function mustBeService(
  { metadata, spec }: Caller,
  { setting, host, port }: AddressMention,
): boolean {
  const { dnsPolicy = 'ClusterFirst', hostNetwork } = spec
  const usesClusterDns =
    dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork)
  // A pod resolves its own name, which in a StatefulSet ends with a number.
  const mayBeOwn = host === metadata.name || /-\d+$/.test(host)
  const isBare = port !== undefined && !host.includes('.')
  return setting.type === 'variable' && isBare && usesClusterDns && !mayBeOwn
}

function callOf(
  mention: AddressMention,
  location: Pick<ServiceCall, 'target' | 'port'>,
  isOptional: boolean,
): ServiceCall {
  const { setting, host } = mention
  const { target } = location
  // The source of a call that fails is the setting to correct.
  const wrong = target.type === 'wrong port' ? mention.portSetting : mention.hostSetting
  const source = (target.type !== 'service' && target.type !== 'not simulated' && wrong) || setting
  const { path, from } = source
  const line = source.line && maskPasswords(source.line).slice(0, lineLengthMax)
  const isHidden = target.type === 'not simulated' && from?.kind === 'Secret'
  return {
    ...(isHidden ? { host: from.key, port: undefined, target } : { host, ...location }),
    isOptional,
    source: { type: source.type, name: source.key, line, path, from },
  }
}

/** Makes one call of the mentions of one target, from the mention that works and is required. */
function merge(calls: readonly ServiceCall[]): ServiceCall {
  const rank = ({ target, isOptional }: ServiceCall) =>
    (target.type === 'service' ? 0 : 2) + Number(isOptional)
  const best = calls.toSorted((a, b) => rank(a) - rank(b))[0]!
  const pods = new Set(calls.flatMap(({ host }) => podName.exec(host) ?? []))
  if (best.target.type !== 'service' || pods.size < 2) return best
  // A client that lists the pods of a StatefulSet needs any one of them.
  return { ...best, host: best.host.replace(podName, ''), isOptional: false }
}
