import type { ProcessEnv } from '../../sim/process'
import type { Program } from '../../userland/shell/process'
import type { UserTools } from '../login/host-computer'
import { pageEditor } from './editor-program'
import { helmProgram } from './helm-program'
import { kubectlAlias } from './kubectl-alias'
import { type KubectlHost, kubectlProgram } from './kubectl-program'
import { adviceForMissing } from './missing-programs'
import { scp } from './scp'
import { ssh } from './ssh'

interface UserToolsOptions extends KubectlHost, Pick<UserTools, 'download' | 'adviceForHost'> {
  readonly lab: Program
  readonly help: Program
  readonly open: Program
}

/** Creates the tools that the workstation shares with the machines of an exam cluster. */
export function userTools(env: ProcessEnv, options: UserToolsOptions): UserTools {
  const { dial, onExit, lab, help, open, download, adviceForHost } = options
  const programs = {
    code: pageEditor,
    helm: helmProgram(dial),
    help,
    k: kubectlAlias,
    kubectl: kubectlProgram({ dial, onExit }),
    lab,
    nano: pageEditor,
    open,
    scp,
    ssh: ssh(env),
    'xdg-open': open,
  }
  return { programs, download, adviceForHost, adviceForMissing }
}
