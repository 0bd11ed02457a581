// Describes the user's lab commands as steps of the cause record.
import type { LabCommand } from '../lab/commands/commands'
import type { ActionMark } from '../sim/actions'
import type { CauseRecord, StepAction, StepObject } from '../sim/causes'
import { labelOf } from './user-actions/user-actions'

/** Returns the step of a lab command. Its `text` is the command with its targets. */
export function commandStep(command: LabCommand): StepAction {
  const machine = targetOf(command)
  const node = machine === '' ? undefined : { kind: 'Node', namespace: '', name: machine }
  const object = command.type === 'crashContainer' ? podOf(command) : node
  const text = labelOf(command)
  return { actor: 'user', verb: command.type, machine, object, text, detail: command }
}

/** Runs `perform` with a lab command as its cause. A typed command belongs to its line's action. */
export function attemptCommand(
  causes: CauseRecord,
  { command, mark }: { readonly command: LabCommand; readonly mark: ActionMark | undefined },
  perform: () => string | undefined,
): string | undefined {
  const line = causes.currentAction
  const action = line ?? causes.actions.of(mark, 'commands')
  if (!line) action.end()
  return causes.within({ steps: [], action }, () => causes.attempt(commandStep(command), perform))
}

function targetOf(command: LabCommand): string {
  if (command.type === 'cutLink' || command.type === 'healLink') return command.from
  return ('machine' in command && command.machine) || ''
}

/** Returns the pod that a `crashContainer` command names. */
export function podOf(command: Extract<LabCommand, { type: 'crashContainer' }>): StepObject {
  const [name = '', namespace] = command.pod.split('/').reverse()
  return { kind: 'Pod', namespace: command.namespace ?? namespace ?? 'default', name }
}
