// The executables of a machine's administration tools. They are on the disk from the start, so a
// container that mounts the machine's root finds them too.

import { initialVersion, majorMinor } from '../../api/machinery/releases'
import { journalPath, machineSystem } from '../../node/runtime/machine-system'
import { cniFiles } from '../../node/runtime/network/cni'
import { type FileList, treeOf } from '../../userland/files/build'
import {
  type Directory,
  newDirectory,
  newFile,
  newLink,
  newProgram,
  programIn,
  type RegularFile,
} from '../../userland/files/node'
import { lazyImageDirectory, once, programsIn } from '../../userland/images/bases/base'
import { kernelConfigurationFiles } from '../../userland/linux/configuration'
import { machineProgramPrefix } from '../../userland/shell/execute'

/** The Debian packages from pkgs.k8s.io. Each has one executable of the same name. */
export const kubernetesPackages = ['kubeadm', 'kubectl', 'kubelet'] as const
export type KubernetesPackage = (typeof kubernetesPackages)[number]

const serverTools = `apt apt-cache apt-get apt-mark dpkg gpg ip ip6tables ip6tables-save ipset
  iptables iptables-save ipvsadm lsblk nft poweroff reboot shutdown systemctl`
const kernelTools = 'lsmod modprobe rmmod sysctl'

/** Whether Nodes are installed with this program. If it is missing, a real machine lacks it too. */
export const isMachineTool = (name: string): boolean =>
  [...`${serverTools} containerd crictl`.split(/\s+/), ...kubernetesPackages].includes(
    name.replace(/^\/usr\/bin\//, ''),
  )

const newTool = (name: string): RegularFile => newProgram(`gnu/${machineProgramPrefix}${name}`)

/** The name of the program in a package's executable, such as `kubeadm@v1.36.3`. */
export const programName = (name: KubernetesPackage, version: string): string =>
  `${name}@${version}`

/** Creates a package's executable. Its content includes the version, so a copy keeps it. */
export const newPackageBinary = (name: KubernetesPackage, version: string): RegularFile =>
  newTool(programName(name, version))

/** Returns the version of an executable. Undefined if it isn't that package's executable. */
export function versionOfBinary(name: KubernetesPackage, content: string): string | undefined {
  const prefix = `gnu/${machineProgramPrefix}${programName(name, '')}`
  const program = programIn(content)
  return program?.startsWith(prefix) ? program.slice(prefix.length) : undefined
}

const toolsIn = (directory: string, names: string): FileList =>
  Object.fromEntries(names.split(/\s+/).map((name) => [`${directory}/${name}`, newTool(name)]))

function withPrograms(system: Directory, programs: () => FileList, more: FileList = {}): Directory {
  const usr = system.entries.get('usr') as Directory
  const bin = lazyImageDirectory(programs, usr.entries.get('bin') as Directory)
  return treeOf({ 'usr/bin': bin, ...more }, system)
}

/** Returns the root file tree of a machine that isn't a Node. All such machines share it. */
export const serverSystem = once(() =>
  withPrograms(
    machineSystem(),
    () => ({
      ...toolsIn('', serverTools),
      ...programsIn('', 'bc column envsubst file jq openssl xxd yq', 'gnu/'),
      kubectl: newPackageBinary('kubectl', initialVersion),
    }),
    { ...kernelConfigurationFiles(), ...programsIn('usr/sbin', kernelTools, 'gnu/') },
  ),
)

const aptSourcePath = '/etc/apt/sources.list.d/kubernetes.list'
export const kubernetesRepository = `https://pkgs.k8s.io/core:/stable:/v${majorMinor}/deb`

/** Returns the root file tree of a Node, prepared as "Installing kubeadm" describes. */
export const nodeSystem = once(() =>
  withPrograms(
    serverSystem(),
    () => ({
      ...toolsIn('', 'containerd crictl'),
      kubeadm: newPackageBinary('kubeadm', initialVersion),
      kubelet: newPackageBinary('kubelet', initialVersion),
    }),
    {
      ...cniFiles(),
      'etc/apt/keyrings': newDirectory(),
      'etc/containerd': newDirectory(),
      'sys/fs/bpf': newDirectory(), // For hostPath volumes, until a login mounts sysfs.
      [aptSourcePath]: `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] ${kubernetesRepository}/ /\n`,
    },
  ),
)

export const examBashrc = 'alias k=kubectl\n'
const serviceScript = `#!/bin/sh
[ $# -eq 2 ] && exec systemctl "$2" "$1"
echo 'Usage: service NAME COMMAND' >&2; exit 1
`

/** Returns the root file tree of a Node in an exam cluster, which also has the user's tools. */
export const examSystem = once(() =>
  withPrograms(nodeSystem(), () => programsIn('', 'ifconfig nano netstat scp ssh tree', 'gnu/'), {
    ...programsIn('usr/local/bin', 'code helm help k kubectx kubens lab open xdg-open', 'gnu/'),
    'usr/local/bin/docker': newProgram('docker'),
    'usr/local/bin/git': newProgram('git'),
    'root/.bashrc': examBashrc,
    'etc/bash_completion': '# Completion is built into this shell.\n',
    'usr/share/bash-completion/bash_completion': newLink('/etc/bash_completion'),
    'usr/sbin/service': newFile(serviceScript, { mode: 0o755 }),
    'var/log/syslog': newLink(journalPath),
  }),
)

/** etcd's tools, which masters and etcd machines have. */
export const etcdTools = (): FileList => toolsIn('usr/local/bin', 'etcdctl etcdutl')
