import type { FileContent } from '../../api/pki/files'
import type { ProcessEnv } from '../../sim/process'
import { type FileList, treeOf } from '../../userland/files/build'
import { newLazyFile } from '../../userland/files/lazy-file'
import { installSystem } from '../../userland/files/machine-files'
import { newDirectory, newProgram } from '../../userland/files/node'
import type { User } from '../../userland/files/user'
import { programsIn } from '../../userland/images/bases/base'
import { debian } from '../../userland/images/bases/debian'
import { HostComputer, type HostOptions } from '../login/host-computer'

export const home = '/home/user'
/** The user account that the workstation's shells run as. Group 27 is `sudo`. */
export const owner: User = { uid: 1000, gid: 1000, groups: [27] }

interface WorkstationOptions extends Omit<HostOptions, 'hostname'> {
  /** The user's copy of kubeadm's admin.conf. */
  readonly kubeconfig: FileContent
}

/** Creates the user's own computer, with a home directory, a kubeconfig and the given programs. */
export function createWorkstation(env: ProcessEnv, options: WorkstationOptions): HostComputer {
  installSystem(env.host, () => treeOf(installedFiles(options.kubeconfig), debian().files()))
  return new HostComputer(env, { ...options, hostname: 'laptop' })
}

/** The programs installed on top of the Debian base system. */
const addedPrograms = `sudo curl jq less openssl wget free kill pgrep pkill ps top uptime vmstat watch
  killall dig host nslookup ip ss ping arp ifconfig netstat route nc tree bc strings column hexdump
  file envsubst xxd yq`

function installedFiles(kubeconfig: FileContent): FileList {
  const { passwd = '', group = '' } = debian()
  return {
    ...programsIn('usr/bin', addedPrograms, 'gnu/'),
    ...programsIn('usr/bin', 'vi vim nano code'),
    'usr/local/bin/kubectl': newProgram('kubectl'),
    'usr/local/bin/lab': newProgram('lab'),
    ...programsIn('usr/local/bin', 'helm help k minikube', 'gnu/'),
    'usr/bin/scp': newProgram('scp'),
    'usr/bin/ssh': newProgram('ssh'),
    'home/user': newDirectory(owner),
    'home/user/.kube': newDirectory(owner),
    'home/user/.kube/config': newLazyFile(kubeconfig, { ...owner, mode: 0o600 }),
    'etc/passwd': `${passwd}user:x:1000:1000::${home}:/bin/bash\n`,
    'etc/group': `${group.replace(/^sudo:.*/m, '$&user')}user:x:1000:\n`,
  }
}
