// kubeadm's `JoinConfiguration` (`newJoinData`), and the fields that `InitConfiguration` shares.

import type { Taint } from '../../../api/generated/core-v1'
import { optionNames } from '../../../api/machinery/not-simulated'
import type { Task } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import { Flags } from '../../../std/pflag/flags'
import { toYaml } from '../../../std/yaml-text'
import { reportUnsimulated } from '../../../userland/shell/options'
import { CliFailure } from '../../cobra/failure'
import { caPath, type KubeadmCall } from './call'
import {
  type Argument,
  argumentsIn,
  type ConfigSection,
  listIn,
  unsimulatedFields,
} from './cluster-configuration'
import { kubeadmApiVersion } from './configuration-file'
import { validateDocuments } from './init/validation'

export interface NodeRegistration {
  readonly kubeletArgs: readonly Argument[]
  /** Undefined for the default: the control plane's taint, or none on a worker. */
  readonly taints: readonly Taint[] | undefined
}

const sharedFlagFields = {
  'cri-socket': 'nodeRegistration.criSocket',
  'ignore-preflight-errors': 'nodeRegistration.ignorePreflightErrors',
  'node-name': 'nodeRegistration.name',
}

const timeouts = {
  controlPlaneComponentHealthCheck: '4m0s',
  discovery: '5m0s',
  etcdAPICall: '2m0s',
  kubeletHealthCheck: '4m0s',
  kubernetesAPICall: '1m0s',
  tlsBootstrap: '5m0s',
  upgradeManifests: '5m0s',
}

const silentFields = [
  ...Object.entries(timeouts).map(([name, value]) => `timeouts.${name}=${value}`),
  ...optionNames(`apiVersion kind nodeRegistration.kubeletExtraArgs nodeRegistration.taints
    nodeRegistration.imagePullPolicy=IfNotPresent nodeRegistration.imagePullSerial=true dryRun=false
    caCertPath=/etc/kubernetes/pki/ca.crt`),
]

export const nodeDefaults = (name: string): ConfigSection => ({
  nodeRegistration: {
    criSocket: 'unix:///var/run/containerd/containerd.sock',
    imagePullPolicy: 'IfNotPresent',
    imagePullSerial: true,
    name,
    taints: null,
  },
  timeouts,
})

/** Adds a document's fields to the call's flags, and reports the fields that have no effect. */
export function* mergeFlags(
  call: KubeadmCall,
  document: ConfigSection,
  flagFields: { readonly [flag: string]: string },
): Task<Flags> {
  if (document?.dryRun) throw new CliFailure(refusedGap('field', 'dryRun'))
  const paths = { ...sharedFlagFields, ...flagFields }
  const silent = [...silentFields, ...Object.values(paths)]
  yield* reportUnsimulated(call.process, unsimulatedFields(document, silent), 'field')
  const fieldOf = (section: unknown, name: string) => (section as ConfigSection)?.[name]
  const flags = new Flags([])
  for (const [name, path] of Object.entries(paths)) {
    const value = String(path.split('.').reduce(fieldOf, document) || '')
    if (value && !call.flags.has(name)) flags.add(name, value)
  }
  for (const name of call.flags.names) flags.add(name, call.flags.get(name) ?? '')
  return flags
}

export function registrationOf(document: ConfigSection): NodeRegistration {
  const node = document?.nodeRegistration as ConfigSection
  return {
    kubeletArgs: argumentsIn(node, 'kubeletExtraArgs'),
    taints: node?.taints ? (listIn(node, 'taints').filter(Boolean) as Taint[]) : undefined,
  }
}

/** The field of the `JoinConfiguration` that corresponds to each flag, and to the operand. */
const joinFlagFields = {
  'apiserver-advertise-address': 'controlPlane.localAPIEndpoint.advertiseAddress',
  'apiserver-bind-port': 'controlPlane.localAPIEndpoint.bindPort',
  'certificate-key': 'controlPlane.certificateKey',
  'discovery-token': 'discovery.bootstrapToken.token',
  'discovery-token-ca-cert-hash': 'discovery.bootstrapToken.caCertHashes',
  'discovery-token-unsafe-skip-ca-verification':
    'discovery.bootstrapToken.unsafeSkipCAVerification',
  endpoint: 'discovery.bootstrapToken.apiServerEndpoint',
  'tls-bootstrap-token': 'discovery.tlsBootstrapToken',
}

/** Returns the call with the fields of its `JoinConfiguration` as flags. */
export function* loadJoinCall(call: KubeadmCall): Task<KubeadmCall> {
  if (!call.flags.has('config')) return call
  yield* validateDocuments(call, 'join')
  const document = call.documents.get('JoinConfiguration')
  if ((document?.discovery as ConfigSection)?.file) {
    throw new CliFailure(
      refusedGap(
        'field',
        'discovery.file',
        "Kubarium doesn't simulate discovery.file; use bootstrapToken",
      ),
    )
  }
  const flags = yield* mergeFlags(call, document, joinFlagFields)
  if (document?.controlPlane) flags.add('control-plane', 'true')
  const endpoint = flags.get('endpoint')
  return { ...call, flags, operands: endpoint ? [endpoint] : [] }
}

export function* printJoinDefaults({ process, host }: KubeadmCall): Task<void> {
  const [token, apiServerEndpoint] = ['abcdef.0123456789abcdef', 'kube-apiserver:6443']
  const bootstrapToken = { apiServerEndpoint, token, unsafeSkipCAVerification: true }
  const text = toYaml({
    apiVersion: kubeadmApiVersion,
    kind: 'JoinConfiguration',
    caCertPath: caPath,
    discovery: { bootstrapToken, tlsBootstrapToken: token },
    ...nodeDefaults(host.machine.name),
  })
  yield* process.print(text)
}
