import type { Task } from '../../../sim/task'
import { newProgram } from '../../files/node'
import { machineProgramPrefix } from '../../shell/execute'
import type { Process } from '../../shell/process'
import { isNamedAbsent } from '../absent-names'
import { programsIn, scratch } from '../bases/base'
import { distroless } from '../bases/distroless'
import { catalogueEntry } from '../catalogue-entry'
import type { Image } from '../image'
import { etcd as standaloneEtcd } from '../programs/etcd'
import { pauseProgram } from '../programs/small'

const pauseNames = [
  'registry.k8s.io/pause',
  'k8s.gcr.io/pause',
  'gcr.io/google_containers/pause*',
  'kubernetes/pause',
  'registry.k8s.io/pause-amd64',
  'rancher/mirrored-pause',
  'mcr.microsoft.com/oss/kubernetes/pause',
]

const pause = {
  on: scratch,
  files: { pause: newProgram('pause') },
  entrypoint: ['/pause'],
  isComplete: true,
  user: '65535:65535',
  programs: { pause: pauseProgram },
}

/**
 * The images of the cluster components, with their sizes in megabytes. The components themselves
 * run as simulation processes.
 */
const controlPlane = [
  ['kube-apiserver', 30.1],
  ['kube-controller-manager', 27.7],
  ['kube-scheduler', 21.1],
  ['cloud-controller-manager', 24.2],
  ['autoscaling/cluster-autoscaler', 46.7],
  ['kube-proxy', 31.5],
] as const

/**
 * The `coredns` binary when a user runs it next to the running server. It can print its version,
 * and otherwise fails because port 53 is in use.
 */
function* secondCoreDns(process: Process): Task<number> {
  if (process.args.some((arg) => /^--?version$/.test(arg))) {
    const version = /:v?([\d.]+)$/.exec(process.computer.declared?.image ?? '')?.[1] ?? '1.14.2'
    yield* process.print(`CoreDNS-${version}\nlinux/amd64, go1.26.1, dd1df4f\n`)
    return 0
  }
  yield* process.errors.write('listen tcp :53: bind: address already in use\n')
  return 1
}

/**
 * The CoreDNS image, whose server also runs as a simulation process. The binary is `/coredns`,
 * which is not on the `PATH`.
 */
const coreDns = {
  on: distroless,
  files: { coredns: newProgram('coredns') },
  entrypoint: ['/coredns'],
  isComplete: true,
  user: '65532',
  programs: { coredns: secondCoreDns },
}

/** etcd's image. Its tools are the machine's programs, because they talk to the cluster's etcd. */
const etcd = {
  on: distroless,
  files: {
    ...programsIn('usr/local/bin', 'etcd'),
    'usr/local/bin/etcdctl': newProgram(`gnu/${machineProgramPrefix}etcdctl`),
    'usr/local/bin/etcdutl': newProgram(`gnu/${machineProgramPrefix}etcdutl`),
  },
  cmd: ['etcd'],
  programs: { etcd: standaloneEtcd },
  isComplete: true,
}

/** The images of the cluster's own components, which every cluster starts with. */
export const releaseImages = [
  ...pauseNames.map((name) => catalogueEntry(name, 0.32, () => pause)),
  ...controlPlane.map(([name, megabytes]) =>
    catalogueEntry(`registry.k8s.io/${name}`, megabytes, () => ({
      on: distroless,
      isComplete: true,
      files: programsIn('usr/local/bin', name.slice(name.indexOf('/') + 1)),
      cmd: [name.slice(name.indexOf('/') + 1)],
    })),
  ),
  catalogueEntry('registry.k8s.io/etcd', 22.9, () => etcd),
  catalogueEntry('registry.k8s.io/coredns/coredns', 23.6, () => coreDns),
  catalogueEntry('coredns/coredns', 23.6, () => coreDns),
]

/** The tags that the registry has for these images. There is no `latest`. */
const releaseTags = [
  [
    /^registry\.k8s\.io\/kube-(apiserver|controller-manager|scheduler|proxy)$/,
    /^v1\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?$/,
  ],
  [/^registry\.k8s\.io\/etcd$/, /^v?\d\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?(-\d+)?$/],
] as const

/** Whether a tag of a control plane component can't be that of a release. */
export const isMalformedRelease = (repository: string, tag: string): boolean =>
  tag !== '' && releaseTags.some(([name, shape]) => name.test(repository) && !shape.test(tag))

/**
 * Looks up the image of a cluster component without building the whole image catalogue. Undefined
 * for any other image.
 */
export function findReleaseImage(repository: string, tag: string): Image | undefined {
  if (isNamedAbsent(tag)) return undefined
  return releaseImages.find((entry) => entry.repository === repository)?.image(tag)
}
