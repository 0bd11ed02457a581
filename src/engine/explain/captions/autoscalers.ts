import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { keyOf } from '../../api/object'
import { type HoldDetail, raisedByStabilization } from '../../client/causes'
import { type LabCommand, trafficPerSecondDefault } from '../../lab/commands/commands'
import type { Forecast } from '../../lab/explanations/caption'
import { inputReasons } from '../../lab/explanations/caption'
import { metricFailureOf, noMetricsApi } from '../../lab/explanations/metric-failures'
import { capitalize, formatCount } from '../../lab/explanations/words'
import type { CauseStep } from '../../sim/causes'
import type { ClusterFacts } from './cluster-facts'
import type { CaptionDraft, Context } from './context'
import { about, type Narrator, type ObjectChange, reportAction } from './narrator'

type Autoscaler = HorizontalPodAutoscaler

/** Narrates the user's traffic, and what holds a HorizontalPodAutoscaler back. `WorkloadNarrator` reports scaling. */
export class AutoscalerNarrator implements Narrator {
  readonly #context: Context<ClusterFacts>
  /** The latest caption about each autoscaler's stabilization window, by its key. */
  readonly #waits = new Map<string, number>()
  /** The page moves the demo app's traffic by stopping all streams, and later starting one. Neither gets a caption. */
  #demoVisitors: 'present' | 'moving' | undefined

  constructor(context: Context<ClusterFacts>) {
    this.#context = context
  }

  onCommand(command: LabCommand): void {
    const input = { tone: 'plain', reason: inputReasons.traffic, isInput: true } as const
    const visitors = this.#demoVisitors
    if (command.type === 'stopTraffic') {
      if (visitors === 'present' && command.name === undefined) this.#demoVisitors = 'moving'
      else this.#context.add({ ...input, ...reportAction('The traffic', 'was stopped') })
    }
    if (command.type !== 'startTraffic') return
    if (visitors === 'moving') {
      this.#demoVisitors = undefined
      return
    }
    const rate = formatCount(command.perSecond ?? trafficPerSecondDefault, 'request')
    const action = { verb: `was sent ${rate} per second`, objects: [command.url] }
    this.#context.add({ ...input, text: `Sending ${rate} per second to ${command.url}.`, action })
  }

  onWrite(change: ObjectChange): void {
    if (change.step.actor === 'kubarium' && !change.before) this.#demoVisitors = 'present'
    if (change.kind !== 'HorizontalPodAutoscaler') return
    const { object, before, after } = change as ObjectChange<Autoscaler>
    if (!after || metricFailureOf(after) || !semanticEqual(after.spec, before?.spec))
      this.#reviseForecast(object, undefined)
    if (!after) this.#waits.delete(keyOf(object))
    // metrics-server registers its API only some time after it was installed.
    const isInstalled =
      this.#context.index.get('Deployment kube-system/metrics-server') !== undefined
    if (isInstalled && after && metricFailureOf(after) === noMetricsApi) return
    const draft = before && after && failureDraft(before, after)
    if (draft) this.#context.add({ ...about(object), ...draft })
  }

  onAction({ verb, object, detail }: CauseStep): void {
    if (verb !== 'hold') return
    const context = this.#context
    const key = `${object?.namespace}/${object?.name}`
    const autoscaler = context.index.get<Autoscaler>(`HorizontalPodAutoscaler ${key}`)
    if (!autoscaler) return
    const { limit } = detail as HoldDetail
    const { scaleTargetRef: target, maxReplicas } = autoscaler.spec
    this.#reviseForecast(autoscaler, undefined)
    if (limit === 'ScaleDownStabilized') this.#narrateWait(autoscaler)
    if (limit !== 'TooManyReplicas') return
    const text = `${target.name} needs more pods, but its autoscaler allows at most ${maxReplicas}.`
    context.add({ ...about(autoscaler), tone: 'warn', reason: 'At maximum', text })
  }

  #narrateWait(autoscaler: Autoscaler): void {
    const context = this.#context
    const key = keyOf(autoscaler)
    const forecast = context.facts.rescaleForecast(key)
    if (!forecast) return
    const ahead = { text: 'It scales down', endMicros: forecast.at }
    // A load that hovers between two sizes begins the wait again and again.
    if (context.captions.canExtend(this.#waits.get(key) ?? 0, context.now)) {
      this.#reviseForecast(autoscaler, ahead)
      return
    }
    const text = `${autoscaler.spec.scaleTargetRef.name} needs fewer pods, but the autoscaler waits in case the load returns.`
    const draft = { tone: 'plain', reason: 'Stabilizing', text, ahead } as const
    this.#waits.set(key, context.add({ ...about(autoscaler), ...draft }))
  }

  #reviseForecast(autoscaler: Autoscaler, ahead: Forecast | undefined): void {
    this.#context.captions.revise(this.#waits.get(keyOf(autoscaler)), { ahead })
  }
}

/** Undefined unless an autoscaler has lost its metrics for a reason that doesn't pass by itself. */
function failureDraft(before: Autoscaler, after: Autoscaler): CaptionDraft | undefined {
  const [old, failure] = [before, after].map(metricFailureOf)
  if (!failure?.cause || failure === old) return undefined
  const text = `The autoscaler can't scale ${after.spec.scaleTargetRef.name} because ${failure.cause}.`
  return { tone: 'warn', reason: 'No metrics', mark: 'failure', text }
}

/** Puts the deciding metric's value and target in front of `resize`, such as `scaled web from 1 to 3 pods`. */
export function autoscalingSentences(
  resize: string,
  { decision }: Pick<CauseStep, 'decision'>,
): readonly string[] {
  const needed = (row: readonly (string | number)[]) => (typeof row[3] === 'number' ? row[3] : -1)
  const [row] = [...(decision?.table?.rows ?? [])].sort((a, b) => needed(b) - needed(a))
  if (!row) return [`The autoscaler ${resize}.`]
  const [metric, measured, target] = row.map(String) as [string, string, string]
  const share = measured.endsWith('%') ? ' of requests' : ' per pod'
  const figures = `${capitalize(metric)} was ${measured}${share}, for a target of ${target}`
  if (decision?.code === raisedByStabilization) {
    return [`${figures}.`, `The autoscaler ${resize}, its highest recent recommendation.`]
  }
  return [`${figures}, so the autoscaler ${resize}.`]
}
