// Checks the `Localhost` profiles of a new container, like containerd's `GenerateSeccompSpecOpts`
// and `GenerateApparmorSpecOpts`. Their rules aren't enforced.
import { textOf } from '../../std/bytes'
import { errorText } from '../../userland/files/errno'
import type { FileSystem } from '../../userland/files/file-system'
import { root } from '../../userland/files/user'
import type { ContainerConfig } from './cri'

/** The only AppArmor profile that a node has loaded: the runtime's default. */
const defaultAppArmorProfile = 'cri-containerd.apparmor.d'

/** Returns containerd's error message if a profile is missing on the node. Undefined otherwise. */
export function validateSecurityProfiles(
  { appArmorProfile, seccompProfilePath: path }: ContainerConfig,
  machine: () => FileSystem,
): string | undefined {
  if (appArmorProfile !== undefined && appArmorProfile !== defaultAppArmorProfile) {
    const reason = `apparmor profile not found ${appArmorProfile}`
    return `failed to get container spec opts: failed to generate apparmor spec opts: ${reason}`
  }
  if (path === undefined) return undefined
  const failed = 'failed to create containerd container:'
  const profile = machine().for(root).read(path)
  if (!profile.ok) {
    const reason = `open ${path}: ${errorText(profile.error).toLowerCase()}`
    return `${failed} cannot load seccomp profile "${path}": ${reason}`
  }
  try {
    JSON.parse(textOf(profile.value))
    return undefined
  } catch {
    return `${failed} decoding seccomp profile failed "${path}": invalid JSON`
  }
}
