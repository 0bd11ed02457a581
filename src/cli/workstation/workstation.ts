import type { FileContent } from '../../api/pki/files'
import { programs } from '../../node/runtime/programs'
import type { ProcessEnv } from '../../sim/process'
import { type FileList, treeOf } from '../../userland/files/build'
import { newLazyFile } from '../../userland/files/lazy-file'
import { installSystem } from '../../userland/files/machine-files'
import { newDirectory, newProgram } from '../../userland/files/node'
import type { User } from '../../userland/files/user'
import { programsIn } from '../../userland/images/bases/base'
import { debian } from '../../userland/images/bases/debian'
import { packagePrograms } from '../../userland/images/packages/contents'
import { HostComputer, type HostOptions } from '../login/host-computer'
import type { DockerHost } from './docker/host'
import { editorNames, pageEditor } from './editor-program'
import type { MinikubeHost } from './minikube/host'
import { minikubeProgram } from './minikube/minikube'

export const home = '/home/user'
/** The user account that the workstation's shells run as. Group 27 is `sudo`. */
export const owner: User = { uid: 1000, gid: 1000, groups: [27] }

interface WorkstationOptions extends Omit<HostOptions, 'hostname'> {
  /** The user's copy of kubeadm's admin.conf. */
  readonly kubeconfig: FileContent
  readonly docker: DockerHost
  readonly minikube: MinikubeHost
}

/** Creates the user's own computer, with a home directory, a kubeconfig and the given programs. */
export function createWorkstation(env: ProcessEnv, options: WorkstationOptions): HostComputer {
  installSystem(env.host, () => treeOf(installedFiles(options.kubeconfig), debian().files()))
  return new HostComputer(env, {
    ...options,
    hostname: 'laptop',
    programs: {
      ...options.programs,
      ...Object.fromEntries(editorNames.map((name) => [name, pageEditor])),
      minikube: minikubeProgram(options.minikube),
    },
  })
}

/**
 * The packages installed on top of the Debian base system. Programs that the simulation doesn't
 * implement are left out.
 */
const packages = `sudo curl jq less openssl wget procps psmisc dnsutils iproute2 iputils-ping
  net-tools netcat tree bc binutils bsdextrautils file gettext-base xxd yq`

function installedFiles(kubeconfig: FileContent): FileList {
  const { passwd = '', group = '' } = debian()
  const names = packages.split(/\s+/).flatMap((name) => packagePrograms(name) ?? [])
  const implemented = names.filter((name) => Object.hasOwn(programs, name))
  return {
    ...programsIn('usr/bin', implemented.join(' '), 'gnu/'),
    ...programsIn('usr/bin', editorNames.join(' ')),
    'usr/local/bin/kubectl': newProgram('kubectl'),
    'usr/local/bin/lab': newProgram('lab'),
    ...programsIn('usr/local/bin', 'helm help k kubectx kubens minikube open xdg-open', 'gnu/'),
    'usr/bin/docker': newProgram('docker'),
    'usr/bin/git': newProgram('git'),
    'usr/bin/scp': newProgram('scp'),
    'usr/bin/ssh': newProgram('ssh'),
    'home/user': newDirectory(owner),
    'home/user/.kube': newDirectory(owner),
    'home/user/.kube/config': newLazyFile(kubeconfig, { ...owner, mode: 0o600 }),
    'etc/passwd': `${passwd}user:x:1000:1000::${home}:/bin/bash\n`,
    'etc/group': `${group.replace(/^sudo:.*/m, '$&user')}user:x:1000:\n`,
  }
}
