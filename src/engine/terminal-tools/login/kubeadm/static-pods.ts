// Replaces a node's control plane, one component at a time: `StaticPodControlPlane` and
// `upgradeComponent` in cmd/kubeadm/app/phases/upgrade.

import type { Pod } from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { PODS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { minutes } from '../../../sim/time'
import { parseYaml } from '../../../std/yaml-text'
import type { UserFiles } from '../../../userland/files/file-system'
import { makePath } from '../../../userland/files/make-path'
import { formatDate } from '../../../userland/shell/dates'
import { CliFailure } from '../../cobra/failure'
import {
  etcdDirectory,
  isListening,
  type KubeadmCall,
  kubernetesDirectory,
  manifestPath,
  readFile,
  request,
  retry,
  unwrapResponse,
  writeFile,
} from './call'
import { argumentsOf, manifestsFor, withArguments } from './cluster-configuration'
import type { PhaseData } from './objects'
import { isExternal, managedCertificates, renew } from './pki'

const restartTimeout = minutes(5)
const etcdPort = 2379

/** The certificates that are renewed with each component. */
const componentCertificates: { readonly [component: string]: readonly string[] } = {
  etcd: ['etcd-server', 'etcd-peer', 'etcd-healthcheck-client'],
  'kube-apiserver': [
    'apiserver',
    'apiserver-kubelet-client',
    'front-proxy-client',
    'apiserver-etcd-client',
  ],
  'kube-controller-manager': ['controller-manager.conf'],
  'kube-scheduler': ['scheduler.conf'],
}

/** Returns a new directory name in /etc/kubernetes/tmp, such as `kubeadm-backup-manifests-TIME`. */
export const backupDirectory = ({ process }: KubeadmCall, content: string): string =>
  `${kubernetesDirectory}/tmp/kubeadm-${content}-${formatDate(process.computer.now(), '%Y-%m-%d-%H-%M-%S')}`

const shouldRenew = ({ flags }: KubeadmCall) => flags.is('certificate-renewal')

function* renewCertificates(
  { call, configuration }: PhaseData,
  names: readonly string[],
): Task<void> {
  const managed = managedCertificates(configuration)
  for (const name of shouldRenew(call) ? names : []) {
    const entry = managed.find((candidate) => candidate.name === name)
    if (!entry || isExternal(call, entry.authority) || !renew(call, configuration, entry)) continue
    yield* call.process.print(`[upgrade/staticpods] Renewing ${name} certificate\n`)
  }
}

/** Upgrades every component. If one doesn't come back, restores all the old manifests. */
export function* upgradeStaticPods(upgrade: PhaseData): Task<void> {
  const { call, configuration } = upgrade
  const backups = backupDirectory(call, 'backup-manifests')
  const replaced = new Map<string, string>()
  try {
    for (const [component, generated] of manifestsFor(call, configuration)) {
      if (component === 'etcd' && !call.flags.is('etcd-upgrade')) continue
      if (component === 'etcd') {
        copyDirectory(
          call.process.files,
          etcdDirectory,
          `${backupDirectory(call, 'backup-etcd')}/etcd`,
        )
      }
      const old = readFile(call, manifestPath(component))
      // A member that joined later keeps the flags with which it joined.
      const joining = argumentsOf(old).filter(({ name }) => name.startsWith('initial-cluster'))
      const change = { component, old, manifest: withArguments(generated, joining), backups }
      replaced.set(manifestPath(component), old)
      yield* upgradeComponent(upgrade, change)
    }
  } catch (error) {
    if (!(error instanceof CliFailure)) throw error
    for (const [path, text] of replaced) writeFile(call, path, text)
    throw new CliFailure(
      `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${error.message}`,
    )
  }
  yield* renewCertificates(upgrade, ['admin.conf', 'super-admin.conf'])
}

function copyDirectory(files: UserFiles, from: string, to: string): void {
  makePath(files, to)
  const names = files.list(from)
  for (const name of names.ok ? names.value : []) {
    const [source, target] = [`${from}/${name}`, `${to}/${name}`]
    const node = files.stat(source, false)
    if (node.ok && node.value.type === 'folder') copyDirectory(files, source, target)
    if (node.ok && node.value.type === 'file') files.write(target, node.value.content, 0o600)
  }
}

/** kubeadm's `ManifestFilesAreEqual`, which ignores comments and formatting. */
const isSameManifest = (a: string, b = '') => semanticEqual(parseYaml(a), parseYaml(b))

function changesApiServer({ call, configuration }: PhaseData): boolean {
  const current = readFile(call, manifestPath('kube-apiserver'))
  return !isSameManifest(current, manifestsFor(call, configuration).get('kube-apiserver'))
}

type Change = { readonly [field in 'component' | 'old' | 'manifest' | 'backups']: string }

function* upgradeComponent(upgrade: PhaseData, change: Change): Task<void> {
  const { call, client } = upgrade
  const { component, old, manifest } = change
  const log = (text: string) => call.process.print(`[upgrade/staticpods] ${text}\n`)
  const [path, backup] = [manifestPath(component), `${change.backups}/${component}.yaml`]
  yield* log(`Preparing for "${component}" upgrade`)
  const isEqual = isSameManifest(old, manifest)
  if (isEqual && !(component === 'etcd' && shouldRenew(call) && changesApiServer(upgrade))) {
    return yield* log(`Current and new manifests of ${component} are equal, skipping upgrade`)
  }
  const name = `${component}-${call.host.machine.name}`
  const getPod = () => client.get<Pod>(PODS, { namespace: 'kube-system', name })
  const hashOf = (pod: Pod) => pod.metadata.annotations?.['kubernetes.io/config.hash']
  const before = unwrapResponse(yield* request(call, getPod), `failed to get static pod ${name}`)
  yield* renewCertificates(upgrade, componentCertificates[component] ?? [])
  writeFile(call, backup, old)
  if (isEqual) {
    yield* log(`Restarting the ${component} static pod and backing up its manifest to "${backup}"`)
    call.process.files.remove(path)
    yield* retry(call, restartTimeout, () =>
      isListening(call, etcdPort) ? 'etcd did not stop' : undefined,
    )
  } else yield* log(`Moving new manifest to "${path}" and backing up old manifest to "${backup}"`)
  writeFile(call, path, manifest)
  yield* log('Waiting for the kubelet to restart the component')
  yield* log('This can take up to 5m0s')
  const late = `static Pod hash for component ${component} on Node ${call.host.machine.name} did not change after 5m0s: context deadline exceeded`
  yield* retry(call, restartTimeout, function* () {
    const pod = yield* getPod()
    const isNew = pod.ok && (isEqual || hashOf(pod.value) !== hashOf(before))
    const isUp = component !== 'etcd' || isListening(call, etcdPort)
    return isNew && isUp && pod.value.status.phase === 'Running' ? undefined : late
  })
  yield* log(`Component "${component}" upgraded successfully!`)
}
