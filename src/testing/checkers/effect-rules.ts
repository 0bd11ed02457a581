import type { Pod } from '#engine/api/generated/core-v1'
import { writeOf } from '#engine/client/causes'
import type { Reasons } from '#engine/lab/explanations/effect'
import type { ActionReport } from '#engine/lab/explanations/result'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import type { CauseStep } from '#engine/sim/causes'
import type { Simulation } from '#engine/sim/simulation'
import { effectDelayMax, isRoutineWork } from './diagnosis-exemptions'
import type { InvariantReporter } from './reporter'

/** The reasons that agree with each reason of the condition DisruptionTarget, or of the pod's status. */
export const reasonsByEvidence: { readonly [evidence: string]: readonly Reasons['ended'][] } = {
  EvictionByEvictionAPI: ['evicted'],
  PreemptionByScheduler: ['preempted'],
  DeletionByTaintManager: ['taint', 'tolerationOver', 'nodeLost', 'evicted'],
  DeletionByPodGC: ['nodeGone'],
  TerminationByKubelet: ['pressure', 'shutdown'],
  Evicted: ['storageLimit', 'failed'],
  none: ['deleted', 'count', 'template', 'node', 'jobStopped', 'ownerGone', 'namespaceGone'],
}

export function evidenceOf({ status }: Pod): string {
  const target = status.conditions?.find(
    (one) => one.type === 'DisruptionTarget' && one.status === 'True',
  )
  return target?.reason ?? (status.reason === 'Evicted' ? 'Evicted' : 'none')
}

const isAlive = (pod: Pod | undefined) =>
  !!pod && !pod.metadata.deletionTimestamp && !/^(Succeeded|Failed)$/.test(pod.status.phase ?? '')

/** Checks a report's effects against the writes to the user's pods since its latest input. */
export class EffectRules {
  readonly #reporter: InvariantReporter
  readonly #sim: Simulation
  /** The writes that created or ended a pod. `evidence` is undefined for a creation. */
  #writes: { readonly step: CauseStep; readonly evidence: string | undefined }[] = []

  constructor(reporter: InvariantReporter, sim: Simulation) {
    this.#reporter = reporter
    this.#sim = sim
    sim.causes.subscribe((step) => {
      const write =
        step.object?.kind === 'Pod' && !isSystemNamespace(step.object.namespace) && writeOf(step)
      if (!write) return
      const [before, after] = [write.before, write.after] as (Pod | undefined)[]
      const pod = (after ?? before) as Pod
      const evidence = before && evidenceOf(pod)
      if (isAlive(before) === isAlive(after) || isRoutineWork(pod, evidence)) return
      this.#writes.push({ step, evidence })
    })
  }

  /** Unless its action `isAlone`, a report needs only the effects that this action has caused. */
  sample(report: ActionReport, isAlone = true): void {
    const { text, detail, step, outcome, effects, entries, isOpen, actedAt } = report
    const action = this.#sim.causes.step(step)?.action
    const check = (holds: boolean, fault: string) =>
      this.#reporter.assert(holds, 'DG15', `"${text} ${detail}" ${fault}`)
    // A refusal is later than its report's step.
    this.#writes = this.#writes.filter((one) => one.step.id >= step && one.step.time >= actedAt)
    const due = this.#writes.filter(
      (one) =>
        one.step.time < this.#sim.now - effectDelayMax && (isAlone || one.step.action === action),
    )
    for (const [evidence, reasons] of Object.entries(reasonsByEvidence)) {
      const pods = due
        .filter((one) => one.evidence === evidence)
        .map((one) => one.step.object?.name)
      const matching = effects.filter((one) => one.type === 'ended' && reasons.includes(one.reason))
      const count = matching.reduce((sum, one) => sum + one.count, 0)
      check(
        count >= pods.length,
        `has no effect for each of ${pods}, with the evidence ${evidence}`,
      )
    }
    if (isOpen) return
    check(outcome !== 'noEffect' || due.length === 0, `misses ${due[0]?.step.object?.name}`)
    const isExplained =
      effects.length + entries.length > 0 ||
      ['noEffect', 'cause', 'installed'].includes(outcome ?? '')
    check(isExplained, 'has no effect and no cause, and does not say so')
  }
}
