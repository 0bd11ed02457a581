// One random sequence of additions, which the cluster then judges. A seed starts from a healthy file,
// from a file with one slip, or in a namespace with random limits, quotas and policies.
import { deepStrictEqual, ok } from 'node:assert/strict'
import { stringify } from 'yaml'
import type { Ingress } from '#engine/api/generated/networking-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import { INGRESSES, JOBS } from '#engine/api/resources'
import { newClusterDefaults } from '#engine/lab/spec/spec'
import { type Random, randomStream } from '#engine/sim/random'
import { minutes, seconds } from '#engine/sim/time'
import { groupBy } from '#engine/std/group-by'
import type { App, Plan } from '#manifest/additions/addition'
import { offersFor } from '#manifest/additions/offers'
import { tryPlan } from '#manifest/trial/try-plan'
import { objectsOf } from '../scenario/manifest'
import { galleryManifests } from '../swarm/broken-apps/apps'
import { slipsOf, withSlip } from '../swarm/broken-apps/slips'
import { pick } from '../swarm/faults'
import { reportOf, type SeedReport } from '../swarm/run-seed'
import { checkConnections, checkIngresses, dryRunFaults, lackingPods, visitWebApps } from './judges'
import { randomRules } from './namespace-rules'
import { styles } from './restyle'
import { RunningApp } from './running-app'
import { draftsOf, writeAddition } from './write-addition'

const modes = ['healthy', 'slip', 'rules'] as const
type Mode = (typeof modes)[number]

const additionsMax = 12
/** These need earlier additions, so a fair choice would seldom reach them. */
const rareIds = ['connection', 'ingress', 'service', 'disk']

/** The gallery's examples that have a workload, and that run on two workers without a further step. */
const healthyIds = `autoscaler bad-rollout blue-green canary cinema claim-or-empty-dir config-file
config-map config-update create-or-apply cron-job daemon-set default-namespace dependent-variables
downward guestbook headless indexed-job ingress init job job-sidecar label-or-annotation limit-range
log-sidecar min-ready mongo-express namespace nfs node-logs node-port other-namespace partition pdb
pending-address pod ports post-start postgres-init projected proxy rbac-service-account rbac-user
recreate redis-config replicated rollout run-as-user scale secret session-affinity shared-files
sidecar stateful-set stateful-set-data token-audience two-containers two-tiers web
wordpress`.split(/\s+/)
const healthy = galleryManifests.filter(({ name }) => healthyIds.includes(name))

export const additionEvents = [
  'an addition was written',
  'an addition was adjusted',
  'an addition was refused',
  'an addition warned of a policy',
  'a new connection was called',
] as const

const textOf = (objects: readonly KubeObject[]): string =>
  objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join('---\n')

/** Chooses an enabled offer, with the ID `wanted` if there is one. */
function choose(random: Random, app: App, wanted: string | undefined) {
  const choicesFor = (at?: number) =>
    offersFor(app, at)
      .filter(({ disabled }) => !disabled)
      .map((offer) => ({ offer, target: app.file[at ?? -1] }))
  const toObjects = [...app.file.keys()].flatMap(choicesFor)
  const found = [...choicesFor(), ...toObjects].filter(({ offer }) => offer.id === wanted)
  if (found.length > 0) return pick(random, found)
  const isToFile = toObjects.length === 0 || random.below(app.file.length + 2) < 2
  const byId = [...groupBy(isToFile ? choicesFor() : toObjects, ({ offer }) => offer.id)]
  const rare = byId.filter(([id]) => rareIds.includes(id))
  return pick(random, pick(random, [...byId, ...rare, ...rare, ...rare])[1])
}

class Sequence {
  readonly random: Random
  readonly running: RunningApp
  readonly steps: string[] = []
  readonly counts = new Map<string, number>()
  text = ''
  readonly #restyle: (text: string) => string
  #live: readonly KubeObject[]
  /** The objects that an addition has said must be created again, by kind and key. */
  readonly #toRecreate = new Map<string, KubeObject>()
  /** The variables of the connections without a warning, as `LABEL NAME=VALUE`. */
  readonly #variables: string[] = []
  /** The hosts of the Ingresses without a warning. */
  readonly #hosts: string[] = []

  constructor(seed: number, mode: Mode) {
    this.random = randomStream(seed, 'additions')
    const [style, restyle] = pick(this.random, Object.entries(styles))
    this.#restyle = restyle
    const start = mode === 'slip' || this.random.below(2) ? pick(this.random, healthy) : undefined
    this.text = start?.yaml ?? ''
    this.steps.push(start?.name ?? 'an empty file', style)
    const wantsIngress = this.random.below(4) === 0 || this.text.includes('kind: Ingress')
    // A slip is judged by read-only dry runs, which can't call the ingress controller's webhook.
    const ingress = wantsIngress && mode !== 'slip'
    this.running = new RunningApp({ ...newClusterDefaults, seed, masters: 1, workers: 2, ingress })
    this.#live = this.running.liveObjects()
  }

  /** Every addition must be written, and the app must run. */
  async playHealthy(): Promise<void> {
    const { cluster } = this.running
    await this.#addSome(() => this.#apply(true))
    ok(!this.counts.has('an addition was refused'), 'an addition was refused')
    this.#apply(true)
    cluster.until('the Jobs are complete', () =>
      cluster.list(JOBS).every(({ status }) => status?.completionTime),
    )
    this.#checkCalls()
    visitWebApps(cluster)
  }

  /** The API server must find no fault that the slip alone doesn't cause. */
  async playWithSlip(): Promise<void> {
    const objects = objectsOf(this.text)
    const slip = pick(this.random, slipsOf(objects))
    this.steps.push(slip.name)
    this.text = textOf(withSlip(objects, slip))
    const known = dryRunFaults(this.running.cluster, this.text)
    await this.#addSome()
    const faults = dryRunFaults(this.running.cluster, this.text)
    deepStrictEqual(
      faults.filter((fault) => !known.includes(fault)),
      [],
    )
  }

  /** Nothing new may be refused, and no new call may be blocked without a warning. */
  async playWithRules(): Promise<void> {
    const { cluster } = this.running
    const rules = randomRules(this.random).filter((rule) => cluster.tryApply(rule).ok)
    this.steps.push(JSON.stringify(rules))
    cluster.advance(seconds(2))
    const startsWell = this.text && this.running.canApply(this.text)
    if (startsWell) this.#apply(false)
    // The rules may refuse the example itself. Then the sequence starts without it.
    if (this.text && (!startsWell || lackingPods(cluster).length > 0)) {
      this.running.remove()
      this.text = ''
    }
    const inFile = rules.filter(() => this.random.below(2) === 0)
    this.text = [textOf(inFile), this.text].filter(Boolean).join('---\n')
    this.#live = this.running.liveObjects()
    // Few random sequences would have a call for a policy to block.
    const callee = pick(this.random, ['redis', 'postgres', 'mysql', 'web-app'])
    const firstIds = this.random.below(2) === 0 ? ['worker', callee, 'connection'] : []
    await this.#addSome(() => this.#apply(false), firstIds)
    if (this.text === '') return
    this.#apply(false)
    cluster.until('no pod is refused', () => lackingPods(cluster).length === 0, minutes(10))
    this.#checkCalls()
  }

  async #addSome(apply?: () => void, firstIds: string[] = []): Promise<void> {
    const { random } = this
    this.text &&= this.#restyle(this.text)
    for (let left = firstIds.length + 1 + random.below(additionsMax); left > 0; left--) {
      if (this.text !== '' && random.below(8) === 0) apply?.()
      const file = (await draftsOf(this.text)).map(({ object }) => object)
      const live = this.#live
      const app = { file, otherFiles: [], live, defaultNamespace: 'default', hasRemedies: true }
      const { offer, target } = choose(random, app, firstIds.shift())
      const offered = offer.plan()
      this.steps.push(`${offer.id}: ${offered.summary}`)
      const tried = tryPlan(app, offered)
      if ('refusal' in tried) {
        this.steps.push(tried.refusal)
        this.#count('an addition was refused')
        continue
      }
      const { plan } = tried
      this.#count('an addition was written')
      if (plan.notes.length > offered.notes.length) this.#count('an addition was adjusted')
      if (target && plan.warning?.includes('created again'))
        this.#toRecreate.set(`${target.kind} ${keyOf(target)}`, target)
      if (plan.warning?.includes('NetworkPolicy')) this.#count('an addition warned of a policy')
      else this.#recordCalls(plan, target)
      const written = await writeAddition(this.text, plan, random.below(4) === 0 ? `${left}` : '')
      this.text = this.text === '' ? this.#restyle(written) : written
    }
  }

  #recordCalls({ fields, objects }: Plan, target: KubeObject | undefined): void {
    const label = JSON.stringify(target ?? {}).match(/"app":"([^"]+)"/)?.[1]
    const variables = fields.filter(({ path }) => path.includes('env')).flatMap((one) => one.value)
    for (const { name, value } of variables as { name: string; value?: string }[])
      if (/_(HOST|URL)$/.test(name)) this.#variables.push(`${label} ${name}=${value}`)
    for (const object of objects.filter(({ kind }) => kind === 'Ingress'))
      this.#hosts.push((object as Ingress).spec!.rules![0]!.host!)
  }

  #apply(mustWork: boolean): void {
    this.steps.push('Apply')
    this.running.apply(this.text, [...this.#toRecreate.values()])
    this.#toRecreate.clear()
    this.running.settle(mustWork)
    this.#live = this.running.liveObjects()
  }

  #checkCalls(): void {
    const { cluster } = this.running
    cluster.until('each Ingress has an address', () =>
      cluster.list(INGRESSES).every(({ status }) => status?.loadBalancer?.ingress?.length),
    )
    // Every kube-proxy needs a moment for the last endpoints.
    cluster.advance(seconds(3))
    if (checkConnections(cluster, this.#variables) > 0) this.#count('a new connection was called')
    checkIngresses(cluster, this.#hosts)
  }

  #count(event: (typeof additionEvents)[number]): void {
    this.counts.set(event, (this.counts.get(event) ?? 0) + 1)
  }
}

/** Returns the report with the final text. Throws an error with the steps and the text if a check fails. */
export async function playSequence(seed: number): Promise<SeedReport & { text: string }> {
  const mode = modes[seed % modes.length]!
  const sequence = new Sequence(seed, mode)
  try {
    if (mode === 'healthy') await sequence.playHealthy()
    else if (mode === 'slip') await sequence.playWithSlip()
    else await sequence.playWithRules()
  } catch (error) {
    const message = `${sequence.steps.join('; ')}\n${(error as Error).message}\n${sequence.text}`
    throw new Error(message, { cause: error })
  }
  return { ...reportOf(sequence.running.cluster), counts: sequence.counts, text: sequence.text }
}
