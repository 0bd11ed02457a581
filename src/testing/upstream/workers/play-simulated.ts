// Plays a scenario on a simulated cluster that resembles the recorded one.
import type { KubeObject } from '#engine/api/object'
import type { LabCommand } from '#engine/lab/commands/commands'
import { seconds } from '#engine/sim/time'
import { scenario } from '../../scenario/scenario'
import { workstationAt } from '../../workstation/workstation'
import { images } from './scenarios/parts'
import {
  faultyNode as machine,
  type ScriptStep,
  shellQuote,
  stepText,
  type WorkerFault,
  type WorkerObservation,
  type WorkerScript,
  watchedResources,
} from './script'

const faults: { readonly [fault in WorkerFault]: LabCommand } = {
  'power-off': { type: 'powerOff', machine, how: 'abrupt' },
  'power-on': { type: 'powerOn', machine },
  cut: { type: 'isolate', machine, from: 'all' },
  heal: { type: 'reconnect', machine },
}

export function playSimulated(name: string, script: WorkerScript, seed = 1): WorkerObservation[] {
  const addOns = { ingress: false, storage: false, metrics: false }
  const lab = scenario({ seed, masters: 1, workers: 2, workerMemory: '2Gi', ...addOns })
  lab.boot()
  for (const image of images) lab.perform({ type: 'loadImage', image })
  const { type } = workstationAt(lab)
  type(`kubectl create namespace ${name}; kubectl config set-context --current --namespace ${name}`)
  lab.advance(seconds(20))

  const observations: WorkerObservation[] = []
  const now = () => lab.now / seconds(1)
  const observe = (isDeleted: boolean) => (object: KubeObject) =>
    void observations.push({ at: now(), object, isDeleted })
  const handler = { onAdd: observe(false), onUpdate: observe(false), onDelete: observe(true) }
  for (const resource of watchedResources) lab.view(resource).addHandler(handler)
  const run = (step: ScriptStep): string => {
    if (typeof step === 'string' || 'ask' in step) return type(`{ ${stepText(step)}; } 2>&1`).stdout
    if ('fault' in step) lab.perform(faults[step.fault])
    else type(`ssh ${machine} ${shellQuote(`sudo sh -c ${shellQuote(step.onNode)}`)}`)
    return ''
  }
  lab.advance(seconds(2))
  for (const step of script.steps) observations.push({ at: now(), step, output: run(step) })
  lab.advance(seconds(2))
  return observations
}
