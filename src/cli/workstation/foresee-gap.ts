// Decides from a call's first words, without running it, that it won't work on the user's computer.
import type { UserFiles } from '../../userland/files/file-system'
import { defaultPath } from '../../userland/shell/execute'
import { adviceForMissing } from './missing-programs'
import { adviceForSubcommand } from './missing-subcommands'

/** The real subcommands that each stand-in refuses on every preset. A test runs each of them. */
export const missingSubcommands = new Map([
  [
    'docker',
    'attach commit compose container cp create exec history info inspect kill load logs network ps restart rm run save search start stats stop system top volume',
  ],
  [
    'git',
    'add branch checkout commit config diff fetch init log merge pull push remote status switch',
  ],
  ['helm', 'completion plugin push registry verify'],
  ['kind', 'build completion'],
  ['minikube', 'cache completion config cp dashboard logs mount pause podman-env unpause'],
])

/** Returns why a call won't work, and what to use instead. Empty if no reason is known. */
export function foreseeGap(files: UserFiles, [name = '', word = '']: readonly string[]): string {
  if (!defaultPath.split(':').some((directory) => files.exists(`${directory}/${name}`)))
    return adviceForMissing(name) ?? `This simulated computer has no ${name}.`
  if (!missingSubcommands.get(name)?.split(' ').includes(word)) return ''
  return `Kubarium doesn't simulate "${name} ${word}". ${adviceForSubcommand(name, word) ?? ''}`.trim()
}
