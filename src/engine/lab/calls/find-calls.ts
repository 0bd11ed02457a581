// Finds a stand-in's calls, for the engine and for the App view.
import { callsAnnotation, parseCalls } from './annotation'
import type { Caller, ServiceCall, Services } from './call'
import { demoOf } from './demos'
import { guessCalls } from './guess-calls'
import { isDatabase } from './keys'
import { isMetricsPort, locate, namesOf, type Scope, selects, targetKey } from './locate'
import { ServiceIndex } from './service-index'

/** The most calls of one container. */
const callsMax = 50
const workerName = /\b(worker|consumer|load-?gen(erator)?)\b/

/**
 * Returns a container's calls, in the order of its configuration, with those that aren't simulated
 * last. It doesn't check that the container is a stand-in.
 */
export function findCalls(caller: Caller, services: Services): readonly ServiceCall[] {
  const scope = { caller, index: ServiceIndex.of(services) }
  const annotation = caller.metadata.annotations?.[callsAnnotation]
  const calls =
    annotation === undefined
      ? withDemo(scope, guessCalls(scope))
      : annotatedCalls(scope, String(annotation ?? ''))
  const isMade = ({ target }: ServiceCall) => target.type !== 'not simulated'
  return [...calls.filter(isMade), ...calls.filter((call) => !isMade(call))].slice(0, callsMax)
}

/** Whether no request is expected to cause the caller's calls: it has no Service, or is a worker. */
export const callsByItself = (caller: Caller, services: Services): boolean =>
  workerName.test(namesOf(caller)) ||
  !ServiceIndex.of(services)
    .inNamespace(caller.namespace)
    .some((service) => selects(service, caller) && !service.spec?.ports?.every(isMetricsPort))

function annotatedCalls(scope: Scope, annotation: string): readonly ServiceCall[] {
  return parseCalls(annotation)
    .entries.slice(0, callsMax)
    .map((entry) => ({
      ...entry,
      ...locate(scope, { ...entry, mustExist: true }),
      source: { type: 'annotation' },
    }))
}

function withDemo(scope: Scope, guessed: readonly ServiceCall[]): readonly ServiceCall[] {
  const demo = demoOf(String(scope.caller.container.image))
  if (!demo) return guessed
  const isCalled = ({ host }: ServiceCall) => !demo.neverCalls?.includes(host.split('.')[0]!)
  const calls = new Map(guessed.filter(isCalled).map((call) => [targetKey(call), call]))
  for (const entry of parseCalls(demo.calls).entries) {
    const location = locate(scope, { ...entry, mustExist: isDatabase([], entry.port) })
    const call: ServiceCall = { ...entry, ...location, source: { type: 'demo', url: demo.source } }
    const known = calls.get(targetKey(call))
    // The manifest may have replaced the default host with another.
    const isReplaced = guessed.some(({ port }) => port === entry.port || entry.port === undefined)
    if (known) calls.set(targetKey(call), { ...known, isOptional: entry.isOptional })
    else if (call.target.type === 'service' || !isReplaced) calls.set(targetKey(call), call)
  }
  return [...calls.values()]
}
