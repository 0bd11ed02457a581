// One random sequence of additions, from the first text to the visits of the running app.
import { ok } from 'node:assert/strict'
import type { Job } from '../../api/generated/batch-v1'
import type { Service } from '../../api/generated/core-v1'
import type { Ingress } from '../../api/generated/networking-v1'
import { selectorMatches } from '../../api/machinery/selectors'
import { type KubeObject, keyOf } from '../../api/object'
import { INGRESSES, JOBS, PODS } from '../../api/resources'
import { newClusterDefaults } from '../../lab/spec/spec'
import type { Example } from '../../lessons/examples/example'
import type { App, Offer } from '../../manifest/additions/addition'
import { offersFor } from '../../manifest/additions/offers'
import { Survey } from '../../manifest/additions/survey'
import type { Workload } from '../../manifest/additions/workload'
import { needsDatabase } from '../../manifest/additions/workload/edit-workload'
import { type Random, randomStream } from '../../sim/random'
import { seconds } from '../../sim/time'
import { groupBy } from '../../std/group-by'
import { styles } from './restyle'
import { RunningApp } from './running-app'
import { draftsOf, writeAddition } from './write-addition'

const additionsMax = 12
const webImage = /^(nginx:1\.30|wordpress:7\.2|you\/)/
/** These need earlier additions, so a fair choice would seldom reach them. */
const rareIds = ['connection', 'ingress', 'service', 'disk']

const pick = <T>(random: Random, list: readonly T[]): T => list[random.below(list.length)] as T

interface Choice {
  readonly offer: Offer
  readonly target: KubeObject | undefined
}

function choose(random: Random, app: App): Choice {
  const choicesFor = (at?: number) =>
    offersFor(app, at)
      .filter(({ disabled }) => !disabled)
      .map((offer) => ({ offer, target: app.file[at ?? -1] }))
  const toObjects = [...app.file.keys()].flatMap(choicesFor)
  const isToFile = toObjects.length === 0 || random.below(app.file.length + 2) < 2
  const byId = [...groupBy(isToFile ? choicesFor() : toObjects, ({ offer }) => offer.id)]
  const rare = byId.filter(([id]) => rareIds.includes(id))
  return pick(random, pick(random, [...byId, ...rare, ...rare, ...rare])[1])
}

/** Visits each web app's pods, and each way in that leads to one. */
function visit(running: RunningApp, survey: Survey): void {
  const { cluster } = running
  const failing = new Set(survey.workloads.filter((one) => needsDatabase(survey, one)))
  for (const one of failing) for (const caller of survey.callersOf(one)) failing.add(caller)
  const isWebApp = (one: Workload) => webImage.test(one.main.image ?? '') && !failing.has(one)
  for (const workload of survey.workloads.filter(isWebApp)) {
    const { namespace, selector, port } = workload
    const pods = cluster
      .list(PODS, namespace)
      .filter(({ metadata }) => !metadata.deletionTimestamp)
      .filter(({ metadata }) => selectorMatches({ matchLabels: selector }, metadata.labels))
    ok(pods.length > 0, `${workload.name} has no pod`)
    for (const pod of pods)
      running.expectAnswer(`pod/${keyOf(pod)}`, `http://${pod.status?.podIP}:${port}/`)
    for (const service of survey.servicesOf(workload)) {
      for (const url of waysInto(survey, service)) running.expectAnswer('outside', url)
    }
  }
}

function waysInto(survey: Survey, service: Service): readonly string[] {
  const ingresses = survey.referrers('Ingress', service) as readonly Ingress[]
  const hosts = ingresses.flatMap(({ spec }) => spec?.rules?.[0]?.host ?? [])
  const isOpen = /NodePort|LoadBalancer/.test(service.spec.type ?? '')
  const { name, namespace } = service.metadata
  return [...hosts, ...(isOpen ? [`${name}.${namespace}`] : [])].map((host) => `http://${host}/`)
}

const isComplete = ({ status }: Job) => status?.completionTime !== undefined

/** Returns the final text. Throws an error with the steps and the text if a check fails. */
export async function playSequence(seed: number, examples: readonly Example[]): Promise<string> {
  const random = randomStream(seed, 'additions')
  const start = random.below(2) === 0 ? pick(random, examples) : undefined
  const [styleName, restyle] = pick(random, Object.entries(styles))
  const ingress = random.below(4) === 0 || !!start?.yaml.includes('kind: Ingress')
  const running = new RunningApp({ ...newClusterDefaults, seed, masters: 1, workers: 2, ingress })
  const steps = [`seed ${seed}`, start?.id ?? 'an empty file', styleName]
  let text = start ? restyle(start.yaml) : ''
  let live = running.liveObjects()
  const fixed = new Map<string, KubeObject>()
  const appNow = async (): Promise<App> => {
    const file = (await draftsOf(text)).map(({ object }) => object)
    return { file, otherFiles: [], live, defaultNamespace: 'default', hasRemedies: true }
  }
  const apply = () => {
    steps.push('Apply')
    running.apply(text, [...fixed.values()])
    fixed.clear()
    running.settle()
    live = running.liveObjects()
  }
  try {
    for (let left = 1 + random.below(additionsMax); left > 0; left--) {
      if (text !== '' && random.below(8) === 0) apply()
      const { offer, target } = choose(random, await appNow())
      const plan = offer.plan()
      steps.push(`${offer.id}: ${plan.summary}`)
      if (target && plan.warning?.includes('created again'))
        fixed.set(`${target.kind} ${keyOf(target)}`, target)
      const written = await writeAddition(text, plan, random.below(4) === 0 ? `${left}` : '')
      text = text === '' ? restyle(written) : written
    }
    apply()
    running.cluster.until('the Jobs are complete', () =>
      running.cluster.list(JOBS).every(isComplete),
    )
    running.cluster.until('each Ingress has an address', () =>
      running.cluster.list(INGRESSES).every(({ status }) => status?.loadBalancer?.ingress?.length),
    )
    // Every kube-proxy needs a moment for the last endpoints.
    running.cluster.advance(seconds(3))
    visit(running, new Survey({ ...(await appNow()), live: [] }))
    return text
  } catch (error) {
    throw new Error(`${steps.join('; ')}\n${(error as Error).message}\n${text}`, { cause: error })
  }
}
