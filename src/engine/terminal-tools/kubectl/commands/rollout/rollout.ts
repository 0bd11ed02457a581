// The `kubectl rollout` command group. Mirrors `NewCmdRollout` in k8s.io/kubectl.
import type { Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { history } from './history'
import { pause, restart, resume } from './restart'
import { status } from './status'
import { undo } from './undo'

export const rollout: Command = {
  ...interfaceOf('rollout'),
  commands: [history, pause, restart, resume, status, undo],
}
