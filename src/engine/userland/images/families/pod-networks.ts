// Pod networks, whose init containers copy a CNI plugin and its configuration to the node.
// `flanneld` runs as a simulation process, in `src/engine/add-ons/flannel`. Calico's agents are guesses.

import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { ignoredGap } from '../../../std/gap'
import { errorText } from '../../files/errno'
import { reportGap } from '../../shell/options'
import type { Process } from '../../shell/process'
import { alpine } from '../bases/alpine'
import { programsIn } from '../bases/base'
import { images } from '../define'

function* copyFile(process: Process, from = '', to = ''): Task<number> {
  const { files } = process
  const read = files.read(from)
  const written = read.ok ? files.write(to, read.value, to.includes('/bin/') ? 0o755 : 0o644) : read
  if (written.ok) return 0
  yield* process.reportError(`open ${read.ok ? to : from}: ${errorText(written.error)}`)
  return 1
}

function* installCalico(process: Process): Task<number> {
  const { variables, files } = process
  for (const path of ['/opt/cni/bin/calico', '/opt/cni/bin/calico-ipam']) {
    if ((yield* copyFile(process, path, `/host${path}`)) !== 0) return 1
  }
  const values = new Map([
    ['CNI_MTU', '1500'],
    ['KUBECONFIG_FILEPATH', '/etc/cni/net.d/calico-kubeconfig'],
    ...variables,
  ])
  const template = variables.get('CNI_NETWORK_CONFIG') ?? ''
  files.write(
    '/calico.conf',
    bytesOf(template.replace(/__(\w+?)__/g, (_, name) => values.get(name) ?? '')),
  )
  yield* reportGap(
    process,
    ignoredGap(
      'program',
      'Calico',
      "Kubarium doesn't simulate Calico's IP pools, routing and own policies. Pods get addresses from their node's pod CIDR, and NetworkPolicies apply.",
    ),
  )
  const name = variables.get('CNI_CONF_NAME') ?? '10-calico.conflist'
  return yield* copyFile(process, '/calico.conf', `/host/etc/cni/net.d/${name}`)
}

export const podNetworkImages = [
  ...images('ghcr.io/flannel-io/flannel flannel/flannel', 33, {
    on: alpine(),
    files: programsIn('opt/bin', 'flanneld install-conf'),
    entrypoint: ['/opt/bin/flanneld'],
    programs: { 'install-conf': (process) => copyFile(process, process.args[1], process.args[2]) },
  }),
  ...images('ghcr.io/flannel-io/flannel-cni-plugin flannel/flannel-cni-plugin', 5, {
    on: alpine(),
    files: programsIn('', 'flannel'),
  }),
  ...images('quay.io/calico/cni calico/cni', 70, {
    on: alpine(),
    files: programsIn('opt/cni/bin', 'calico calico-ipam install'),
    cmd: ['/opt/cni/bin/install'],
    programs: { install: installCalico },
  }),
]
