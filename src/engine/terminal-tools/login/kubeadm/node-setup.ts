// The steps that `kubeadm init` and `kubeadm join` share: controlplane, kubelet and markcontrolplane
// in cmd/kubeadm/app/phases.

import type { Node, Taint } from '../../../api/generated/core-v1'
import { NODES } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { ignoredGap, refusedGap } from '../../../std/gap'
import { reportGap } from '../../../userland/shell/options'
import { CliFailure } from '../../cobra/failure'
import { restartUnit } from '../programs/systemctl'
import { connect, type KubeadmCall, manifestPath, retry, writeFile } from './call'
import { type ClusterConfiguration, manifestsFor } from './cluster-configuration'
import { ensureKubeconfig } from './pki'

const controlPlaneLabel = 'node-role.kubernetes.io/control-plane'
const excludeLabel = 'node.kubernetes.io/exclude-from-external-load-balancers'

/** A machine keeps its name, its address and the API server's port. */
export function* validateMachineFlags({ flags, host, process }: KubeadmCall): Task<void> {
  const { name, ip } = host.machine
  const address = flags.get('apiserver-advertise-address') || ip
  if (address !== ip && address !== '0.0.0.0') {
    throw new CliFailure(
      refusedGap(
        'option',
        '--apiserver-advertise-address',
        `kubarium: the API server can't advertise ${address}; use this machine's address, ${ip}`,
      ),
    )
  }
  if ((flags.get('apiserver-bind-port') ?? '6443') !== '6443') {
    throw new CliFailure(
      refusedGap(
        'option',
        '--apiserver-bind-port',
        "Kubarium doesn't simulate a bind port other than 6443",
      ),
    )
  }
  if ((flags.get('node-name') || name) === name) return
  yield* reportGap(
    process,
    ignoredGap(
      'option',
      '--node-name',
      `Kubarium doesn't simulate another node name; using "${name}"`,
    ),
  )
}

/** Writes a component's static pod, if the cluster has that component. */
export function* writeManifest(
  call: KubeadmCall,
  configuration: ClusterConfiguration,
  component: string,
): Task<void> {
  const manifest = manifestsFor(call, configuration).get(component)
  if (manifest === undefined) return
  const { cloudKubeconfig } = call.host
  if (cloudKubeconfig?.name === `${component}.conf`) {
    yield* ensureKubeconfig(call, configuration, cloudKubeconfig)
  }
  yield* call.process.print(`[control-plane] Creating static Pod manifest for "${component}"\n`)
  writeFile(call, manifestPath(component), manifest)
}

export function* startKubelet({ env, process }: KubeadmCall): Task<void> {
  yield* process.print('[kubelet-start] Starting the kubelet\n')
  yield* restartUnit(env, process, 'kubelet')
}

export const formatTaint = ({ key, value, effect }: Taint): string =>
  `${key}${value ? `=${value}` : ''}:${effect}`

export function* markControlPlane(
  call: KubeadmCall,
  taints: readonly Taint[] = [{ key: controlPlaneLabel, effect: 'NoSchedule' }],
): Task<void> {
  const { name } = call.host.machine
  const client = connect(call)
  const mark = `[mark-control-plane] Marking the node ${name} as control-plane by adding the`
  yield* call.process.print(`${mark} labels: [${controlPlaneLabel} ${excludeLabel}]\n`)
  const texts = taints.map(formatTaint)
  if (taints.length > 0) yield* call.process.print(`${mark} taints [${texts.join(' ')}]\n`)
  const replaced = [controlPlaneLabel, ...taints.map(({ key }) => key)]
  yield* retry(call, seconds(60), function* () {
    const node = yield* client.get<Node>(NODES, { name })
    if (!node.ok) return node.error.message
    const others = node.value.spec?.taints?.filter(({ key }) => !replaced.includes(key)) ?? []
    const { resourceVersion } = node.value.metadata
    const patched = yield* client.patch(NODES, { name }, 'strategic-merge', {
      metadata: { resourceVersion, labels: { [controlPlaneLabel]: '', [excludeLabel]: '' } },
      spec: { taints: [...taints, ...others] },
    })
    return patched.ok ? undefined : patched.error.message
  })
}
