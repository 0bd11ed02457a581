import { fromJson } from '../../api/cel/json-values'
import type { CostMeter } from '../../api/cel/meter'
import { fail, type Value } from '../../api/cel/values'
import type { EtcdMember } from '../../control-plane/etcd/member'
import type { KeyValue } from '../../control-plane/etcd/rpc'
import { type Diagnosis, entryOf } from '../../lab/diagnosis/diagnosis'
import { sourceText } from '../../lab/diagnosis/text'
import type { CheckSources } from '../../lab/lesson-checks/functions'
import { parseGetArguments } from '../../lab/lesson-checks/get-arguments'
import type { CheckHistory } from '../../lab/lesson-checks/history'
import { labValue, type ReplayableState } from '../../lab/lesson-checks/lab-value'
import { type FindImage, meaningOf } from '../../lab/lesson-checks/meaning'
import type { QueryName } from '../../lab/lesson-checks/queries'
import { listDifferences } from '../../lab/lesson-checks/settings'
import { type ClusterSpec, podNetworkOf } from '../../lab/spec/spec'
import { groupBy } from '../../std/group-by'
import { lazy } from '../../std/lazy'
import { parseYaml } from '../../std/yaml-text'
import type { CommandLog } from '../../terminal-tools/workstation/command-log'
import { newestMember } from '../etcd-members'
import { policiesAllow } from './admission-policies'
import { findAuditRule } from './audit-rule'
import { listChanges } from './changes'
import { connectsLike, evaluateConnection } from './connection'
import { guardedObjects, listDamage } from './damage'
import type { EtcdReader } from './etcd-reader'
import { decodeFile, describeCertificate, type FileHosts, findFile, readVariable } from './files'
import { getObjects } from './get-objects'
import { readRelease } from './helm-release'
import { findKubeletConfig } from './kubelet-config'
import { listNewPrivileges } from './privileges'
import { ResultCache } from './result-cache'
import { isAllowed, listNewRights } from './rights'
import type { ListKeys } from './stored-resources'
import { findWorkloads, servesTraffic } from './workloads'

export interface StepStart {
  readonly keys: readonly KeyValue[]
  readonly state: ReplayableState
  /** Undefined unless a check of the step calls `machineDamage`. */
  readonly machineDamage: (() => object[]) | undefined
  /** The history functions in the step's checks, by their syntax trees. Inner calls come first. */
  readonly histories: Map<string, CheckHistory>
}

export interface SourceCluster extends FileHosts {
  readonly spec: ClusterSpec
  readonly publicImage: FindImage
  diagnose(onlyId: string): Diagnosis
}

interface SourceOptions {
  readonly cluster: SourceCluster
  readonly etcd: EtcdReader
  readonly commands: CommandLog
  /** Undefined outside a step. */
  readonly start: StepStart | undefined
  state(isSettled: boolean): ReplayableState
}

/** The most writes between two refreshes after which histories are sampled. */
const writeSamplesMax = 200

/** What checks read from a cluster, as of the latest `refresh`. */
export class ClusterSources implements CheckSources {
  readonly #options: SourceOptions
  readonly #cache: ResultCache
  readonly #histories: CheckHistory[] = []
  /** The member that objects are read from. Undefined if none runs. */
  #member: EtcdMember | undefined
  #revision = 0
  /** Undefined until the first refresh. */
  #now: (() => { readonly state: ReplayableState; readonly lab: Value }) | undefined

  constructor(options: SourceOptions) {
    this.#options = options
    this.#cache = new ResultCache(
      (prefix) => this.#member?.peek(prefix, this.#revision) ?? options.etcd.list(prefix),
    )
  }

  /** Advances to the present, and samples the histories. */
  refresh(isSettled: boolean): void {
    this.#now = lazy(() => {
      const state = this.#options.state(isSettled)
      return { state, lab: labValue(state, this.#options.start?.state) }
    })
    this.#replayWrites()
    for (const history of this.#histories) history.sample()
  }

  /** A step's histories must be tracked before its first refresh. `lab eval` can then read them. */
  track(key: string, history: CheckHistory): CheckHistory {
    const histories = this.#options.start?.histories
    if (!histories) return history
    const tracked = histories.get(key)
    if (tracked) return tracked
    if (this.#now) fail(`no check of this step has this ${history.name}(), so it wasn't recorded`)
    histories.set(key, history)
    this.#histories.push(history)
    return history
  }

  ran(words: readonly string[]): ReturnType<CheckSources['ran']> {
    return this.#options.commands.find(words)
  }

  lab(): Value {
    return this.#now!().lab
  }

  query(name: QueryName, args: readonly string[], meter: CostMeter): Value {
    const { cluster, start } = this.#options
    const [first = '', second = '', port] = args
    const call = JSON.stringify([name, args])
    const cached = (compute: (list: ListKeys) => unknown) =>
      this.#cache.get(call, meter, (list) => fromJson(compute(list)))
    const workloads = (text: string) =>
      this.#cache.get(`pods of ${text}`, meter, (list) =>
        findWorkloads(parseGetArguments(text), list),
      )
    const old: ListKeys = (prefix) => {
      if (!start) return fail(`${name}() reads the start of a step, and no step has begun`)
      const keys = start.keys.filter(({ key }) => key.startsWith(prefix))
      meter.charge(keys.length)
      return keys
    }
    switch (name) {
      case 'get':
      case 'old':
        return cached((list) => getObjects(parseGetArguments(first), name === 'old' ? old : list))
      case 'changes':
        return cached((list) => listChanges(parseGetArguments(first), old, list))
      case 'damage':
        return cached((list) => listDamage(parseGetArguments(first || guardedObjects), old, list))
      case 'machineDamage':
        return fromJson(start?.machineDamage?.() ?? fail(`no check of this step calls ${name}()`))
      case 'workloads':
        return cached((list) => findWorkloads(parseGetArguments(first), list))
      case 'serves':
        return servesTraffic(workloads(first), second, this.#now!().state.traffic)
      case 'printenv':
        return readVariable(cluster.sim, workloads(first), second)
      case 'diagnosis':
        return describeEntry(cluster.diagnose(first), first)
      case 'can':
        return cached((list) => isAllowed(first, list))
      case 'newRights':
        return cached((list) => listNewRights(old, list, meter))
      case 'newPrivileges':
        return cached((list) => listNewPrivileges(old, list, meter))
      case 'connection': {
        const request = { from: first, to: second, port, podCidr: podNetworkOf(cluster.spec) }
        return cached((list) => evaluateConnection(request, list, meter))
      }
      case 'connectsLike':
        return cached((list) =>
          withJson(second, (specs) =>
            connectsLike(
              { namespace: first, specs, podCidr: podNetworkOf(cluster.spec) },
              list,
              meter,
            ),
          ),
        )
      case 'differences':
        return cached((list) => {
          const target = parseGetArguments(first)
          const atStart = getObjects({ ...target, ignoresNotFound: true }, old) ?? undefined
          return withJson(second, (model) =>
            listDifferences(atStart, getObjects(target, list), model),
          )
        })
      case 'meaning':
        return cached(() =>
          withJson(second, (value) =>
            meaningOf(first, value, (image) => cluster.publicImage(image)),
          ),
        )
      case 'policiesAllow':
        return cached((list) => policiesAllow(first, list))
      case 'auditRule':
        return fromJson(findAuditRule(cluster.sim, first, second))
      case 'kubeletConfig':
        return fromJson(findKubeletConfig(cluster.sim, first))
      case 'release':
        return cached((list) => readRelease(first, list, meter))
      case 'yaml':
        return cached(() => {
          const parsed = parseYaml(first)
          return parsed.ok ? parsed.value : fail(parsed.error)
        })
      case 'certificate':
        return cached(() => describeCertificate(first))
      case 'file':
      case 'snapshot':
        return decodeFile(name, findFile(args, cluster, workloads), meter)
    }
  }

  /** Steps through etcd's new revisions, so that histories see states shorter than a second. */
  #replayWrites(): void {
    const { sim, spec } = this.#options.cluster
    const previous = this.#member
    const member = newestMember(sim, spec)
    const isSameCluster = member?.identity.clusterId === previous?.identity.clusterId
    const events = isSameCluster ? member?.changesSince(this.#revision) : undefined
    // Another member may be behind, or restored from a snapshot.
    if (!events || member !== previous) this.#cache.clear()
    this.#member = member
    const histories = this.#histories.filter(({ expression }) => expression.readsOnlyObjects)
    let samples = 0
    for (const [revision, writes] of groupBy(events ?? [], ({ kv }) => kv.modRevision)) {
      const relevant = writes.filter(({ kv }) => this.#cache.invalidate(kv.key))
      if (relevant.length === 0 || ++samples > writeSamplesMax) continue
      this.#revision = revision
      for (const history of histories) history.sample()
    }
    this.#revision = member?.revision ?? 0
  }
}

/** No schema has validated an author's value, so a wrong shape fails the check, and not the engine. */
function withJson(json: string, compute: (value: never) => unknown): unknown {
  try {
    return compute(JSON.parse(json) as never)
  } catch (error) {
    if (error instanceof TypeError) fail('the second argument has the wrong shape')
    throw error
  }
}

function describeEntry(diagnosis: Diagnosis, id: string): Value {
  const { state, source } = entryOf(diagnosis, id) ?? fail(`the diagnosis has no entry "${id}"`)
  return fromJson({ state, source: source ? sourceText(source) : '' })
}
