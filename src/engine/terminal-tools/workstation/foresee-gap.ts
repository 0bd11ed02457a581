// Finds the gap that a call would reach on the user's computer, without running it.

import type { ClusterSpec } from '../../lab/spec/spec'
import { LazyModule } from '../../sim/lazy-module'
import type { Gap } from '../../std/gap'
import type { UserFiles } from '../../userland/files/file-system'
import { defaultPath } from '../../userland/shell/execute'
import { isMistakenName, missingProgramGap } from '../login/missing-program-gap'
import { adviceForMissing } from './missing-programs'
import { kubectlModule } from './shell-modules'

interface ForeseeingProgram {
  /** Parses the words after the program's name as a real call does. Undefined if they reach no gap. */
  foreseeGap(args: readonly string[], spec: ClusterSpec): Gap | undefined
}

/** The programs that refuse or ignore some of their subcommands and flags, by name. */
export const programModules = new Map<string, LazyModule<ForeseeingProgram>>([
  ['docker', new LazyModule(() => import('./docker/docker'))],
  ['git', new LazyModule(() => import('./git'))],
  ['helm', new LazyModule(() => import('../helm/helm'))],
  ['k', kubectlModule],
  ['kind', new LazyModule(() => import('./kind/kind'))],
  ['kubectl', kubectlModule],
  ['minikube', new LazyModule(() => import('./minikube/minikube'))],
])

/** Undefined if the program is installed. */
export function foreseeMissingProgram(files: UserFiles, name: string): Gap | undefined {
  const isInstalled = defaultPath.split(':').some((path) => files.exists(`${path}/${name}`))
  if (isInstalled || isMistakenName(name)) return undefined
  return missingProgramGap(name, adviceForMissing(name))
}
