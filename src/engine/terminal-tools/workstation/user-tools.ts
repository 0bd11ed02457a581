import { LazyModule } from '../../sim/lazy-module'
import type { ProcessEnv } from '../../sim/process'
import { lazyProgram } from '../../userland/shell/lazy-program'
import type { Program } from '../../userland/shell/process'
import type { UserTools } from '../login/host-computer'
import type { DockerHost } from './docker/host'
import { pageEditor } from './editor-program'
import { helmProgram } from './helm-program'
import { kubectlAlias } from './kubectl-alias'
import { type KubectlHost, kubectlProgram } from './kubectl-program'
import { adviceForMissing } from './missing-programs'
import { scp } from './scp'
import { ssh } from './ssh'

const dockerModule = new LazyModule(() => import('./docker/docker'))
const gitModule = new LazyModule(() => import('./git'))
const kubectxModule = new LazyModule(() => import('./kubectx'))

interface UserToolsOptions extends KubectlHost, Pick<UserTools, 'download' | 'adviceForHost'> {
  readonly docker: DockerHost
  readonly lab: Program
  readonly help: Program
  readonly open: Program
}

/** Creates the tools that the workstation shares with the machines of an exam cluster. */
export function userTools(env: ProcessEnv, options: UserToolsOptions): UserTools {
  const { dial, onExit, onWriteEnd, onForward, lab, help, open, download, adviceForHost } = options
  const programs = {
    code: pageEditor,
    docker: lazyProgram(dockerModule, ({ dockerFor }) => {
      const docker = dockerFor(options.docker.installer)
      return (process) => docker.run(options.docker, process, process.args.slice(1))
    }),
    git: lazyProgram(gitModule, ({ git }) => git),
    helm: helmProgram(dial),
    help,
    k: kubectlAlias,
    kubectl: kubectlProgram({ dial, onExit, onWriteEnd, onForward }),
    kubectx: lazyProgram(kubectxModule, ({ kubectx }) => kubectx),
    kubens: lazyProgram(kubectxModule, ({ kubens }) => kubens),
    lab,
    nano: pageEditor,
    open,
    scp,
    ssh: ssh(env),
    'xdg-open': open,
  }
  return { programs, download, adviceForHost, adviceForMissing }
}
