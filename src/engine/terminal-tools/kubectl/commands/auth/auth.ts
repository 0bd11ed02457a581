// The `kubectl auth` command group. Mirrors `NewCmdAuth` in k8s.io/kubectl.
import type { Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { canI } from './can-i'
import { reconcile } from './reconcile'
import { whoami } from './whoami'

export const auth: Command = { ...interfaceOf('auth'), commands: [canI, reconcile, whoami] }
