// The Kubernetes releases that a machine can install.
import { VERSION_INFO } from './discovery'

/** The release that a new cluster runs. */
export const initialVersion = 'v1.36.3'
/** The newer patch release, to which kubeadm and the managed Kubernetes services upgrade. */
export const latestVersion = 'v1.36.4'
/** All releases, newest first. */
export const releases: readonly string[] = [latestVersion, initialVersion]

const latestCommit = 'bb826b1d48562f110659e64e8ec444327433db95'

/** Returns the `version.Info` of a release's binaries, as `/version` serves it. */
export function buildInfo(gitVersion: string): { readonly [field: string]: string } {
  const info = { ...(VERSION_INFO as { readonly [field: string]: string }), gitVersion }
  return gitVersion.startsWith(latestVersion) ? { ...info, gitCommit: latestCommit } : info
}
