// Finds the gap that a call would reach on the user's computer, without running it.
import type { ClusterSpec } from '../../lab/spec/spec'
import type { Gap } from '../../std/gap'
import type { UserFiles } from '../../userland/files/file-system'
import { defaultPath } from '../../userland/shell/execute'
import { isMistakenName, missingProgramGap } from '../login/missing-program-gap'
import { adviceForMissing } from './missing-programs'

interface ForeseeingProgram {
  /** Parses the words after the program's name as a real call does. Undefined if they reach no gap. */
  foreseeGap(args: readonly string[], spec: ClusterSpec): Gap | undefined
}

/** Loads a program that refuses or ignores some of its subcommands and flags, by name. */
export const programLoaders = new Map<string, () => Promise<ForeseeingProgram>>([
  ['docker', () => import('./docker/docker')],
  ['git', () => import('./git')],
  ['helm', () => import('../helm/helm')],
  ['k', () => import('../kubectl/kubectl')],
  ['kind', () => import('./kind/kind')],
  ['kubectl', () => import('../kubectl/kubectl')],
  ['minikube', () => import('./minikube/minikube')],
])

/** Undefined if the program is installed. */
export function foreseeMissingProgram(files: UserFiles, name: string): Gap | undefined {
  const isInstalled = defaultPath.split(':').some((path) => files.exists(`${path}/${name}`))
  if (isInstalled || isMistakenName(name)) return undefined
  return missingProgramGap(name, adviceForMissing(name))
}
