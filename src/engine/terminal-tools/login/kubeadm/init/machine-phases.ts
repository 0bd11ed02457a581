// The phases of `kubeadm init` that write the machine's files and start its control plane, in
// cmd/kubeadm/app/cmd/phases/init.

import {
  type AuthorityName,
  kubeadmCertificates,
  kubeadmKubeconfigs,
  kubeletKubeconfig,
} from '../../../../api/pki/kubeadm'
import type { Task } from '../../../../sim/task'
import { refusedGap } from '../../../../std/gap'
import { CliFailure } from '../../../cobra/failure'
import { stopUnit } from '../../programs/systemctl'
import {
  etcdDirectory,
  isControlPlane,
  isListening,
  kubernetesDirectory,
  manifestDirectory,
  manifestPath,
  recordStep,
  writeFile,
} from '../call'
import { manifestsFor, withArguments } from '../cluster-configuration'
import { awaitControlPlane, awaitKubelet } from '../health-checks'
import {
  writeInstanceConfiguration,
  writeKubeletConfiguration,
  writeKubeletFlags,
} from '../kubelet-files'
import { startKubelet, writeManifest } from '../node-setup'
import {
  ensureAuthority,
  ensureCertificate,
  ensureKubeconfig,
  ensureServiceAccountKey,
} from '../pki'
import {
  controlPlaneProblems,
  disabledForwarding,
  missingPrivileges,
  missingResources,
  nodeProblems,
  pullControlPlane,
  reportProblems,
} from '../preflight'
import type { InitData } from './init-configuration'

type Phase = (data: InitData) => Task<void>
/** Phases by name, in the order in which they run. */
export type KubeadmPhases = { readonly [name: string]: Phase }

function* preflight({ call, configuration }: InitData): Task<void> {
  const { hasExternalEtcd, kubernetesVersion } = configuration
  yield* call.process.print('[preflight] Running pre-flight checks\n')
  yield* reportProblems(call, missingPrivileges(call))
  const common = [...nodeProblems(call), ...disabledForwarding(call)]
  yield* reportProblems(call, [
    ...missingResources(call),
    ...controlPlaneProblems(call, !hasExternalEtcd, common),
  ])
  if (!call.host.isMaster)
    throw new CliFailure(
      refusedGap(
        'program',
        'kubeadm init on a worker',
        'kubarium: only a master can run a control plane',
      ),
    )
  if (hasExternalEtcd === manifestsFor(call, configuration).has('etcd')) {
    const field = hasExternalEtcd ? 'etcd.local' : 'etcd.external'
    throw new CliFailure(
      refusedGap(
        'field',
        hasExternalEtcd ? 'etcd.external' : 'etcd.local',
        `kubarium: on these machines, the ClusterConfiguration needs ${field}`,
      ),
    )
  }
  yield* pullControlPlane(call, kubernetesVersion, 'preflight')
}

function* createCertificate({ call, configuration }: InitData, name: string): Task<void> {
  const entry = kubeadmCertificates.find((certificate) => certificate.name === name)
  if (configuration.hasExternalEtcd && name.includes('etcd')) {
    const label = `${name.replace(/^etcd-/, 'etcd/')} certificate${entry ? '' : ' authority'}`
    yield* call.process.print(`[certs] External etcd mode: Skipping ${label} generation\n`)
  } else if (entry) yield* ensureCertificate(call, configuration, entry)
  else yield* ensureAuthority(call, name as AuthorityName)
}

function* createKubeconfig({ call, configuration }: InitData, name: string): Task<void> {
  const entry = kubeadmKubeconfigs.find((kubeconfig) => kubeconfig.name === `${name}.conf`)
  yield* ensureKubeconfig(
    call,
    configuration,
    entry ?? kubeletKubeconfig(call.host.machine.name, true),
  )
}

function* createEtcdManifest({ call, configuration }: InitData): Task<void> {
  const manifest = manifestsFor(call, configuration).get('etcd')
  if (manifest === undefined) return
  const { name, ip } = call.host.machine
  const onlyMember = { name: 'initial-cluster', value: `${name}=https://${ip}:2380` }
  yield* call.process.print(
    `[etcd] Creating static Pod manifest for local etcd in "${manifestDirectory}"\n`,
  )
  call.process.files.makeDirectory(etcdDirectory, 0o700)
  writeFile(call, manifestPath('etcd'), withArguments(manifest, [onlyMember]))
}

const createManifest = ({ call, configuration }: InitData, name: string): Task<void> =>
  writeManifest(call, configuration, name.startsWith('cloud-') ? name : `kube-${name}`)

/** Returns a phase below `parent` for each of `names`, which are separated by spaces. */
function subphases(
  parent: string,
  names: string,
  run: (data: InitData, name: string) => Task<void>,
): KubeadmPhases {
  const entry = (name: string): [string, Phase] => [`${parent}/${name}`, (data) => run(data, name)]
  return Object.fromEntries(names.split(/\s+/).map(entry))
}

const certificates = `ca apiserver apiserver-kubelet-client front-proxy-ca front-proxy-client etcd-ca
  etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client`
const kubeconfigs = 'admin super-admin kubelet controller-manager scheduler'
const components = 'apiserver controller-manager scheduler cloud-controller-manager'

export const machinePhases: KubeadmPhases = {
  preflight,
  certs: ({ call }) =>
    call.process.print(`[certs] Using certificateDir folder "${kubernetesDirectory}/pki"\n`),
  ...subphases('certs', certificates, createCertificate),
  'certs/sa': ({ call }) => ensureServiceAccountKey(call),
  kubeconfig: ({ call }) =>
    call.process.print(`[kubeconfig] Using kubeconfig folder "${kubernetesDirectory}"\n`),
  ...subphases('kubeconfig', kubeconfigs, createKubeconfig),
  'etcd/local': createEtcdManifest,
  'control-plane': ({ call }) =>
    call.process.print(`[control-plane] Using manifest folder "${manifestDirectory}"\n`),
  ...subphases('control-plane', components, createManifest),
  *'kubelet-start'({ call, kubeletConfiguration, kubeletArgs }) {
    yield* stopUnit(call.env, call.process, 'kubelet')
    yield* writeKubeletFlags(call, kubeletArgs)
    yield* writeInstanceConfiguration(call)
    yield* writeKubeletConfiguration(call, kubeletConfiguration)
    if (isControlPlane(call) && !isListening(call, 6443)) {
      recordStep(
        call,
        'initCluster',
        "started the kubelet, which runs the new control plane's static pods",
      )
    }
    yield* startKubelet(call)
  },
  *'wait-control-plane'({ call }) {
    yield* call.process.print(
      `[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "${manifestDirectory}"\n`,
    )
    yield* awaitKubelet(call)
    yield* awaitControlPlane(call)
  },
}
