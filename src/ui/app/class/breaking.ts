// Lets the class power machines off and delete pods in the teacher's cluster.
import { keyOf, resourcePath, splitKey } from '../../../api/object'
import { PODS } from '../../../api/resources'
import { TARGETS_MAX } from '../../../class/limits'
import { type Action, podNameOf, type Student, type Targets } from '../../../class/state'
import { isSystemNamespace } from '../../../lab/spec/system-namespaces'
import { runLab } from '../../commands/lab'
import { describeApiError, isSuccess } from '../../commands/requests'
import { returnToPresent } from '../../lessons/lesson-actions'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { pageStore, perPage } from '../../session/owners/stores'
import { continueFromVisit, visitHistory } from '../../session/runs/visit'
import { notify } from '../../session/view/ui-state'
import { teacherOf } from './teacher'
import { teachingStore } from './teaching'

/** Pods come and go quickly, and each change of the list is a message to every student. */
const OFFER_INTERVAL_MS = 500

/** The latest action of a student, and what came of it. */
export const latestActionStore = pageStore<{ readonly student?: Student; readonly text?: string }>(
  () => ({}),
)

export const startBreaking = perPage((page) => {
  const client = teacherOf(page)
  const offer = () => {
    const { run } = page
    const { breaking } = teachingStore(page).getState()
    if (breaking && breaking.runId !== run.start.id) {
      teachingStore(page).setState({ breaking: undefined })
      return
    }
    // The present is paused and hidden during a visit.
    client.setBoard({
      targets: breaking?.isOn && !run.isVisit ? targetsOf(run.present) : undefined,
    })
  }
  const timer = setInterval(offer, OFFER_INTERVAL_MS)
  page.onClose(() => clearInterval(timer))
  page.subscribe(offer)
  teachingStore(page).subscribe(offer)
  client.onAction = async (action, student) => {
    const text = await perform(page.run.present, action)
    latestActionStore(page).setState({ student, text })
  }
})

function targetsOf({ spec, lab, cluster }: Session): Targets {
  const roles = spec.hosted ? ['worker'] : ['master', 'etcd', 'worker']
  const machines = (lab.get()?.machines ?? [])
    .filter(({ role }) => roles.includes(role))
    .map(({ id, power }) => ({ name: id, isOn: power !== 'off' }))
  const pods = cluster.pods
    .all()
    .filter(({ metadata }) => !isSystemNamespace(metadata.namespace) && !metadata.deletionTimestamp)
    .map(keyOf)
  return { machines: machines.slice(0, TARGETS_MAX), pods: pods.sort().slice(0, TARGETS_MAX) }
}

/** Makes an action an input of the run. Returns a sentence about it, without its subject. */
async function perform(session: Session, { verb, target }: Action): Promise<string> {
  if (verb === 'deletePod') {
    const path = resourcePath(PODS, splitKey(target))
    const response = await session.engine.transport.send({ method: 'DELETE', path })
    return isSuccess(response)
      ? `deleted ${podNameOf(target)}.`
      : `couldn't delete ${podNameOf(target)}. ${describeApiError(response)}`
  }
  const [result] = await runLab(session, [{ type: verb, machine: target }])
  const power = verb === 'powerOn' ? 'on' : 'off'
  return result?.ok ? `powered ${power} ${target}.` : `couldn't power ${power} ${target}.`
}

/** Opens the cluster to the class, and runs its clock. Undo returns to the first such moment. */
export async function allowBreaking(page: Page): Promise<void> {
  await returnToPresent(page)
  const { present, start } = page.run
  const { inputs, time } = await present.engine.lab.run()
  const first = { runId: start.id, inputCount: inputs.length, time }
  teachingStore(page).setState(({ breaking }) => ({
    breaking: { ...(breaking ?? first), isOn: true },
  }))
  if (present.lab.get()?.speed === 0) await runLab(present, [{ type: 'speed', speed: 1 }])
}

export function stopBreaking(page: Page): void {
  teachingStore(page).setState(({ breaking }) => ({
    breaking: breaking && { ...breaking, isOn: false },
  }))
}

export function keepDamage(page: Page): void {
  teachingStore(page).setState({ breaking: undefined })
  latestActionStore(page).setState({}, true)
}

/** Continues from the moment before the class's first action. The broken run stays under Runs. */
export async function undoDamage(page: Page): Promise<void> {
  const { run } = page
  const { breaking } = teachingStore(page).getState()
  if (!breaking) return
  stopBreaking(page)
  await returnToPresent(page)
  const { inputs } = await run.present.engine.lab.run()
  const past = { inputs: inputs.slice(0, breaking.inputCount), time: breaking.time }
  if (!(await visitHistory(run, past))) return
  await continueFromVisit(run)
  keepDamage(page)
  await runLab(run.present, [{ type: 'speed', speed: 1 }])
  notify(page, 'The cluster is as it was before the class broke it.', 'good')
}
