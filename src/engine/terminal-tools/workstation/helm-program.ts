import { LazyModule } from '../../sim/lazy-module'
import { lazyProgram } from '../../userland/shell/lazy-program'
import type { Program } from '../../userland/shell/process'
import { type Dial, environmentOf } from './kubectl-program'

const helmModule = new LazyModule(() => import('../helm/helm'))

/** Wraps Helm as a program that a shell can run. */
export function helmProgram(dial: Dial): Program {
  return lazyProgram(helmModule, ({ runHelm }) => {
    return (process) => runHelm(environmentOf(process, dial), process.args.slice(1))
  })
}

/** The subcommands of each group. They are repeated here, so that Tab doesn't have to load Helm. */
const subcommands = new Map([
  [
    '',
    'create dependency env get history install lint list package pull repo rollback search show status template test uninstall upgrade version',
  ],
  ['dependency', 'build list update'],
  ['get', 'all hooks manifest metadata notes values'],
  ['repo', 'add index list remove update'],
  ['search', 'hub repo'],
  ['show', 'all chart crds readme values'],
])

/** Completes the subcommand after `words`. Undefined if they don't name a group of commands. */
export function completeHelm(words: readonly string[], prefix: string): string[] | undefined {
  return subcommands
    .get(words.join(' '))
    ?.split(' ')
    .filter((name) => name.startsWith(prefix))
}
