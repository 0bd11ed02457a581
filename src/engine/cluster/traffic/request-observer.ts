import type { Pod } from '../../api/generated/core-v1'
import { keyOf } from '../../api/object'
import { storagePrefix } from '../../control-plane/apiserver/storage/keys'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { RequestResult, RequestRoute } from '../../lab/traffic/requests'
import { kernelNetwork } from '../../node/network/kernel'
import { HopTrace, type Leg } from '../../node/network/request-trace'
import type { RuleTable } from '../../node/network/rule-table'
import { serviceOfName } from '../../node/network/service-names'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { type Micros, seconds } from '../../sim/time'
import { newestMember } from '../etcd-members'
import { EdgeStops } from './edge-stops'
import { type DestinationLookup, legResult, unsentResult } from './leg-result'
import { RequestCounts, type StreamPeriod } from './request-counts'
import { slowMachineOn } from './slow-path'

const apiService = 'default/kubernetes'
const podCacheLifetime: Micros = seconds(2)
const slowLegTime: Micros = seconds(0.5)

/**
 * Returns a machine's Service rules. Undefined if it is off, if kube-proxy has written none, or if
 * its Node is deleted: a load balancer then drops it, so its stale rules get no requests.
 */
export function serviceRulesOf(machine: Machine | undefined): RuleTable | undefined {
  const kernel = machine?.alive ? kernelNetwork(machine.host(machine.bootOwner)) : undefined
  return kernel?.isNodeDeleted || kernel?.rules.isEmpty ? undefined : kernel?.rules
}

interface TraceOptions {
  /** Undefined unless a stream sends the request. */
  readonly period?: StreamPeriod | undefined
  /** Receives the route of each leg when it ends. */
  readonly onLeg?: (route: RequestRoute) => void
}

/**
 * Creates the traces of a cluster's requests, and counts their legs. It only reads the cluster, so
 * it can't change a run.
 */
export class RequestObserver {
  readonly counts = new RequestCounts()
  readonly edgeStops: EdgeStops
  /** When the user last used the browser, whose loads belong to no action. */
  browsedAt: Micros = 0
  /** Called when a leg ends, with the time since its request was sent. */
  onLegEnd: ((elapsed: Micros) => void) | undefined
  /** When the latest leg ended that failed or was slow. */
  lastTroubleAt: Micros = Number.NEGATIVE_INFINITY
  readonly #sim: Simulation
  readonly #spec: ClusterSpec
  /** All pods by IP address, so that a stream to a dead pod doesn't list them for each request. */
  readonly #podCache = new Map<string, string>()
  #podCacheExpiry: Micros = 0
  /** The links' `faultsVersion` at the latest timeout, by Service and slow machine. */
  readonly #slowTimeouts = new Map<string, number>()

  constructor(sim: Simulation, spec: ClusterSpec) {
    this.#sim = sim
    this.#spec = spec
    this.edgeStops = new EdgeStops(spec)
  }

  /** `caller` is in the lab's syntax. */
  startTrace(caller: string, { period, onLeg }: TraceOptions = {}): HopTrace {
    const sentAt = this.#sim.now
    const isUsers = caller === 'internet' || period !== undefined
    const askedAt =
      isUsers && (period?.since ?? this.#sim.causes.currentAction?.beganAt ?? this.browsedAt)
    const count = (id: object, result: RequestResult) => {
      if (result.route.service === apiService) return
      this.counts.add(id, result, { period, sentAt, endedAt: this.#sim.now })
      if (result.outcome !== 'ok' || this.#sim.now - sentAt >= slowLegTime)
        this.lastTroubleAt = this.#sim.now
      if (result.slowMachine)
        this.#slowTimeouts.set(
          `${result.route.service} ${result.slowMachine}`,
          this.#sim.links.faultsVersion,
        )
      onLeg?.(result.route)
      this.onLegEnd?.(this.#sim.now - sentAt)
    }
    return new HopTrace(caller, {
      now: () => this.#sim.now,
      onEnd: (leg) => {
        if (askedAt !== false && !leg.parent) this.edgeStops.add(leg, askedAt, this.#sim.now)
        const unsent = unsentResult(leg)
        if (unsent) count(unsent, unsent)
        count(leg, legResult(leg, this.#lookupFor(leg), period?.name))
      },
      onDiscard: (leg) => this.counts.remove(leg),
    })
  }

  /** Whether a slow machine has made a request to a Service time out, since any link last changed. */
  hasTimedOut(service: string, machine: string): boolean {
    return this.#slowTimeouts.get(`${service} ${machine}`) === this.#sim.links.faultsVersion
  }

  #lookupFor({ caller, hops }: Leg): DestinationLookup {
    const sim = this.#sim
    // Nodes keep their rules while the control plane is down.
    const findRules = () =>
      serviceRulesOf(sim.machine(hops[0]?.machine ?? '')) ??
      serviceRulesOf(sim.machines.find(serviceRulesOf))
    return {
      serviceNamed: (host) => {
        const rules = caller === 'internet' ? undefined : findRules()
        return rules && serviceOfName(rules, host, caller.split('/')[1] ?? 'default')
      },
      serviceAt: ({ host, port }) => {
        const rules = findRules()
        const rule = sim.machine(host) && rules?.byNodePort(port, 'TCP')
        return (rule ?? rules?.byAddress(host, port, 'TCP'))?.service
      },
      machineName: (nameOrIp) => sim.machine(nameOrIp)?.id ?? nameOrIp,
      slowMachine: () => slowMachineOn(sim, hops),
      podAt: (ip) => this.#podAt(ip),
    }
  }

  /** Reads etcd, because a dead machine has lost its own list of pods. */
  #podAt(ip: string): string | undefined {
    const member = this.#sim.now >= this.#podCacheExpiry && newestMember(this.#sim, this.#spec)
    if (member) {
      this.#podCacheExpiry = this.#sim.now + podCacheLifetime
      this.#podCache.clear()
      for (const { value } of member.peek(storagePrefix('', 'pods'))) {
        const pod = value as Pod
        if (pod.status?.phase !== 'Running' || pod.spec.hostNetwork) continue
        for (const podIp of pod.status.podIPs ?? []) this.#podCache.set(podIp.ip, keyOf(pod))
      }
    }
    return this.#podCache.get(ip)
  }
}
