import type { LabCommand, NetworkGroups } from '#engine/lab/commands/commands'
import { splitText } from '../../kinds/machine/split'
import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import { setDialog } from '../dialog-state'
import { runLabAction, subjectOfMachine, undoWith } from './machine-commands'
import { cutCommands, restoreCutsCommands } from './network-restore'

/** Opens the dialog that splits the network. */
export function openSplitDialog(page: Page): void {
  setDialog(page, { kind: 'split' })
}

export function splitNetwork(session: Session, groups: NetworkGroups): Promise<void> {
  const text = `Split the network, so ${splitText(groups)}.`
  return changeCuts(session, { type: 'splitNetwork', groups }, text, 'restore the network')
}

export function healNetwork(session: Session): Promise<void> {
  return changeCuts(
    session,
    { type: 'healNetwork' },
    'Healed the network.',
    'cut the network again',
  )
}

function changeCuts(session: Session, command: LabCommand, text: string, undoes: string) {
  const before = session.lab.get()
  const groups = command.type === 'splitNetwork' ? command.groups : before?.split
  const subject = subjectOfMachine(groups?.[0][0] ?? '')
  const commands = (command.type === 'healNetwork' ? cutCommands : restoreCutsCommands)(before)
  const inverse = { commands, text: 'Restored the network.', subject }
  const undo = undoWith(session, undoes, inverse)
  return runLabAction(session, { commands: [command], text, subject, undo })
}
