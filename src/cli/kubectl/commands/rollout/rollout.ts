import type { Command } from '../../command'
import { interfaceOf } from '../../interface/interface'
import { history } from './history'
import { pause, restart, resume } from './restart'
import { status } from './status'
import { undo } from './undo'

export const rollout: Command = {
  ...interfaceOf('rollout'),
  commands: [history, pause, restart, resume, status, undo],
}
