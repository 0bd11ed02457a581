// Lets the class vote, in rounds, on a machine to power off or a pod to delete.

import { keyOf, resourcePath, splitKey } from '#engine/api/object'
import { PODS } from '#engine/api/resources'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { CHOICES_MAX, SENTENCE_LENGTH_MAX } from '#teaching/live-class/limits'
import { countVotes } from '#teaching/live-class/room'
import { clip } from '#teaching/live-class/state'
import { formatCount } from '../../base/words'
import { runLab } from '../../commands/lab'
import { describeApiError, isSuccess } from '../../commands/requests'
import { returnToPresent } from '../../lessons/lesson-actions'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { perHome } from '../../session/owners/stores'
import { continueFromRewind, showHistory } from '../../session/runs/rewind'
import { notify } from '../../session/view/ui-state'
import { askOwn, updateOwn } from './asking'
import { teacherOf } from './teacher'
import { teachingStore, type VotedAction } from './teaching'

const VERBS = { powerOff: 'Power off', powerOn: 'Power on', deletePod: 'Delete' }

const podNameOf = (key: string): string => key.replace(/^default\//, '')

/** Ends the rounds when the teacher opens another run. */
export const startBreaking = perHome((page) => {
  const check = () => {
    const { breaking } = teachingStore(page).getState()
    if (breaking && breaking.runId !== page.run.start.id) keepDamage(page)
  }
  page.subscribe(check)
  // The run may also have changed during a reload.
  teacherOf(page).store.subscribe(check)
})

/** In a large cluster, machines and pods each get half of the choices. */
function actionsIn({ spec, lab, cluster }: Session): readonly VotedAction[] {
  const roles = spec.hosted ? ['worker'] : ['master', 'etcd', 'worker']
  const machines = (lab.get()?.machines ?? [])
    .filter(({ role }) => roles.includes(role))
    .map(
      ({ id, power }): VotedAction => ({
        verb: power === 'off' ? 'powerOn' : 'powerOff',
        target: id,
      }),
    )
  const pods = cluster.pods
    .all()
    .filter(({ metadata }) => !isSystemNamespace(metadata.namespace) && !metadata.deletionTimestamp)
    .map(keyOf)
    .sort()
    .map((target): VotedAction => ({ verb: 'deletePod', target }))
  const machinesMax = Math.max(CHOICES_MAX / 2, CHOICES_MAX - pods.length)
  return [...machines.slice(0, machinesMax), ...pods].slice(0, CHOICES_MAX)
}

/** Makes an action an input of the run. Returns a sentence about it, without its subject. */
async function perform(session: Session, { verb, target }: VotedAction): Promise<string> {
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

/** Opens a round, and runs the clock. Undo returns to the start of the first round. */
export async function allowBreaking(page: Page): Promise<void> {
  await returnToPresent(page)
  const { present, start } = page.run
  const { inputs, time } = await present.engine.lab.run()
  const first = { runId: start.id, inputCount: inputs.length, time }
  teachingStore(page).setState(({ breaking = first }) => ({ breaking }))
  const actions = actionsIn(present)
  const choices = actions.map(({ verb, target }) => `${VERBS[verb]} ${podNameOf(target)}`)
  askOwn(page, { question: 'What should the class break?', choices }, actions)
  if (present.lab.get()?.speed === 0) await runLab(present, [{ type: 'speed', speed: 1 }])
}

/** Closes the teacher's own vote. In a round of breaking, the winner then happens. */
export async function closeOwnVote(page: Page): Promise<void> {
  const { own } = teachingStore(page).getState()
  if (!own || own.poll.isClosed) return
  const counts = countVotes(teacherOf(page).store.getState().room, own.poll)
  const closed = { ...own.poll, isClosed: true, counts }
  updateOwn(page, closed)
  const most = Math.max(...counts)
  const [winner, tied] = own.actions?.filter((_, choice) => counts[choice] === most) ?? []
  if (!winner || most === 0) return
  await returnToPresent(page)
  const done = await perform(page.run.present, winner)
  const outcome = `With ${formatCount(most, 'vote')}, the class ${done}`
  const tie = tied ? ' The first choice wins a tie.' : ''
  updateOwn(page, { ...closed, outcome: clip(outcome + tie, SENTENCE_LENGTH_MAX) })
}

function stopBreaking(page: Page): void {
  teachingStore(page).setState(({ own }) => ({ own: own?.actions ? undefined : own }))
}

export function keepDamage(page: Page): void {
  teachingStore(page).setState({ breaking: undefined })
  stopBreaking(page)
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
  if (!(await showHistory(run, past))) return
  await continueFromRewind(run)
  keepDamage(page)
  await runLab(run.present, [{ type: 'speed', speed: 1 }])
  notify(page, 'The cluster is as it was before the class broke it.', 'good')
}
