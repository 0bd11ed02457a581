import type { FileContent } from '../../api/pki/files'
import { programs } from '../../node/runtime/programs'
import type { ProcessEnv } from '../../sim/process'
import { type FileList, treeOf } from '../../userland/files/build'
import { newLazyFile } from '../../userland/files/lazy-file'
import { installSystem } from '../../userland/files/machine-files'
import { newDirectory, newFile, newProgram } from '../../userland/files/node'
import type { User } from '../../userland/files/user'
import { programsIn } from '../../userland/images/bases/base'
import { debian, userProfile } from '../../userland/images/bases/debian'
import { packagePrograms } from '../../userland/images/packages/contents'
import { HostComputer, type HostOptions } from '../login/host-computer'
import { editorNames, pageEditor } from './editor-program'
import { installerPrograms } from './installer/programs'
import type { MinikubeHost } from './minikube/host'

export const home = '/home/user'
/** The user account that the workstation's shells run as. Group 27 is `sudo`. */
export const owner: User = { uid: 1000, gid: 1000, groups: [27] }

interface WorkstationOptions extends Omit<HostOptions, 'hostname'> {
  /** The user's copy of kubeadm's admin.conf. */
  readonly kubeconfig: FileContent
  readonly minikube: MinikubeHost
  /** The files of ~/.minikube, by path. Undefined unless the cluster is minikube's. */
  readonly minikubeFiles?: { readonly [path: string]: FileContent } | undefined
}

/** Creates the user's own computer, with a home directory, a kubeconfig and the given programs. */
export function createWorkstation(env: ProcessEnv, options: WorkstationOptions): HostComputer {
  installSystem(env.host, () => treeOf(installedFiles(options), debian().files()))
  return new HostComputer(env, {
    ...options,
    hostname: 'laptop',
    programs: {
      ...options.programs,
      ...Object.fromEntries(editorNames.map((name) => [name, pageEditor])),
      ...installerPrograms(options.minikube),
    },
  })
}

/**
 * The packages installed on top of the Debian base system. Programs that the simulation doesn't
 * implement are left out.
 */
const packages = `sudo curl jq less openssl wget procps psmisc dnsutils iproute2 iputils-ping
  net-tools netcat tree bc binutils bsdextrautils file gettext-base xxd yq`

function installedFiles({ kubeconfig, minikubeFiles = {} }: WorkstationOptions): FileList {
  const { passwd = '', group = '' } = debian()
  const names = packages.split(/\s+/).flatMap((name) => packagePrograms(name) ?? [])
  const implemented = names.filter((name) => Object.hasOwn(programs, name))
  return {
    ...programsIn('usr/bin', implemented.join(' '), 'gnu/'),
    ...programsIn('usr/bin', editorNames.join(' ')),
    'usr/local/bin/kubectl': newProgram('kubectl'),
    'usr/local/bin/lab': newProgram('lab'),
    ...programsIn(
      'usr/local/bin',
      'helm help k kind kubectx kubens minikube open xdg-open',
      'gnu/',
    ),
    'usr/bin/docker': newProgram('docker'),
    'usr/bin/git': newProgram('git'),
    'usr/bin/scp': newProgram('scp'),
    'usr/bin/ssh': newProgram('ssh'),
    'home/user': newDirectory(owner),
    'home/user/.profile': newFile(userProfile, owner),
    'home/user/.kube': newDirectory(owner),
    'home/user/.kube/config': newLazyFile(kubeconfig, { ...owner, mode: 0o600 }),
    ...Object.fromEntries(Object.entries(minikubeFiles).flatMap(minikubeEntries)),
    'etc/passwd': `${passwd}user:x:1000:1000::${home}:/bin/bash\n`,
    'etc/group': `${group.replace(/^sudo:.*/m, '$&user')}user:x:1000:\n`,
  }
}

/** A file of ~/.minikube after its directories, all owned by the user. */
function minikubeEntries([path, content]: [string, FileContent]) {
  const names = ['home/user/.minikube', ...path.split('/')]
  const mode = path.endsWith('.key') ? 0o600 : 0o644
  return names.map((_, index) => [
    names.slice(0, index + 1).join('/'),
    index < names.length - 1 ? newDirectory(owner) : newLazyFile(content, { ...owner, mode }),
  ])
}
