// The `kubectl set` command group. Mirrors `NewCmdSet` in k8s.io/kubectl.
import type { Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { setEnv } from './env'
import { setImage } from './image'
import { setSelector, setServiceAccount, setSubject } from './others'
import { setResources } from './resources'

export const set: Command = {
  ...interfaceOf('set'),
  commands: [setEnv, setImage, setResources, setSelector, setServiceAccount, setSubject],
}
