// The Kubernetes releases that a machine can install.
import { VERSION_INFO } from './discovery'

/** The simulated version of Kubernetes. To change it, see docs/develop/upgrading-kubernetes.md. */
export const minorVersion = '36'
export const majorMinor = `1.${minorVersion}`
/** The release that a new cluster runs. */
export const initialVersion = `v${majorMinor}.3`
/** The newer patch release, to which kubeadm and the managed Kubernetes services upgrade. */
export const latestVersion = `v${majorMinor}.4`
/** All releases, newest first. */
export const releases: readonly string[] = [latestVersion, initialVersion]

export const initialCommit = VERSION_INFO.gitCommit ?? ''
/** The commit of `latestVersion`'s tag. */
export const latestCommit = 'bb826b1d48562f110659e64e8ec444327433db95'

/** Whether a version such as `v1.2.3` is any patch release of the simulated version. */
export const isSimulatedRelease = (version: string): boolean =>
  /^v(\d+\.\d+)\.\d+$/.exec(version)?.[1] === majorMinor

/** Returns the `version.Info` of a release's binaries, as `/version` serves it. */
export function buildInfo(gitVersion: string): { readonly [field: string]: string } {
  const info = { ...(VERSION_INFO as { readonly [field: string]: string }), gitVersion }
  return gitVersion.startsWith(latestVersion) ? { ...info, gitCommit: latestCommit } : info
}
