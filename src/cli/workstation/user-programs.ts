import type { ProcessEnv } from '../../sim/process'
import type { UserTools } from '../login/host-computer'
import { pageEditor } from './editor-program'
import { helmProgram } from './helm-program'
import { kubectlAlias } from './kubectl-alias'
import type { Dial } from './kubectl-program'
import { scp } from './scp'
import { ssh } from './ssh'

/** Creates programs that the workstation shares with the machines of an exam cluster. */
export function userPrograms(env: ProcessEnv, dial: Dial): UserTools['programs'] {
  return {
    code: pageEditor,
    helm: helmProgram(dial),
    k: kubectlAlias,
    nano: pageEditor,
    scp,
    ssh: ssh(env),
  }
}
