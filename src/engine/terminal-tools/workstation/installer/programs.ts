import { LazyModule } from '../../../sim/lazy-module'
import { lazyProgram } from '../../../userland/shell/lazy-program'
import type { Program } from '../../../userland/shell/process'
import type { MinikubeHost } from '../minikube/host'

const minikubeModule = new LazyModule(() => import('../minikube/minikube'))
const kindModule = new LazyModule(() => import('../kind/kind'))

export const installerPrograms = (host: MinikubeHost): { readonly [name: string]: Program } => ({
  minikube: lazyProgram(minikubeModule, ({ minikubeProgram }) => minikubeProgram(host)),
  kind: lazyProgram(kindModule, ({ kindProgram }) => kindProgram(host)),
})

/** The subcommands of each group. They are repeated here, so that Tab doesn't load a program. */
const subcommands = new Map([
  [
    'minikube',
    'addons delete docker-env image ip kubectl node profile service ssh start status stop tunnel version',
  ],
  ['minikube addons', 'disable enable list'],
  ['minikube node', 'add delete list start stop'],
  ['kind', 'create delete export get load version'],
  ['kind create', 'cluster'],
  ['kind delete', 'cluster'],
  ['kind get', 'clusters kubeconfig nodes'],
  ['kind load', 'docker-image'],
])

/** Completes the subcommand after `words`. Undefined if they don't name a group of commands. */
export function completeInstaller(words: readonly string[], prefix: string): string[] | undefined {
  return subcommands
    .get(words.join(' '))
    ?.split(' ')
    .filter((name) => name.startsWith(prefix))
}
