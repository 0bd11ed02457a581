// Gives `minikube` and `kind` the cluster's machines and the manifests of its add-ons.

import { APISERVICES } from '../../api/api-service'
import type { Service } from '../../api/generated/core-v1'
import type { EmbeddedKubeconfig } from '../../api/pki/kubeconfig'
import { SERVICES, STORAGECLASSES } from '../../api/resources'
import { clusterNameOf } from '../../lab/spec/installers'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { Simulation } from '../../sim/simulation'
import type { InstallerState, NodeMachine } from '../../terminal-tools/workstation/installer/host'
import type { Dial } from '../../terminal-tools/workstation/kubectl-program'
import type { AddOn, MinikubeHost } from '../../terminal-tools/workstation/minikube/host'
import { csiDriverAddOn } from '../add-ons/csi-driver'
import { ingressController, ingressNginxAddOn } from '../add-ons/ingress-nginx'
import { localStorageAddOn } from '../add-ons/local-storage'
import { metallbAddOn } from '../add-ons/metallb'
import { metricsApiService, metricsServerAddOn } from '../add-ons/metrics-server'
import { minikubeIngress } from '../add-ons/minikube-ingress'
import type { Manifests } from '../add-ons/shared-manifests'
import { apiServerOf } from '../addresses'
import { installedAuthority } from '../control-plane/pki'
import type { LabHost } from '../lab-program/lab-program'
import { outlivesCluster } from './carry-over'

const noStorage =
  'This cluster has no storage backend. Choose one with a storage driver under "New cluster".'

interface HostOptions {
  readonly dial: Dial
  readonly kubeconfig: EmbeddedKubeconfig
  readonly state: InstallerState
}

export function minikubeHost(
  lab: LabHost,
  { dial, kubeconfig, state }: HostOptions,
): Omit<MinikubeHost, 'docker' | 'openPage'> {
  const { sim, spec, actions } = lab
  return {
    spec,
    state,
    server: dial({ url: `https://${apiServerOf(spec)}`, isAdministrator: true }),
    localPorts: lab.publicAddresses.localPorts,
    now: () => sim.now,
    kubeconfig: () => String(kubeconfig),
    isUsed: () => !actions.writes.isEmpty || !actions.setup.commands.every(outlivesCluster),
    perform: (command) => {
      actions.setup.noteTyped(command)
      return lab.perform(command)
    },
    nodes: () => [...(spec.hosted ? [] : nodesOf(sim, 'master')), ...nodesOf(sim, 'worker')],
    addOns: (nodeIp) => {
      const storage = (isClass: boolean): AddOn | string => {
        if (!spec.storage && !spec.localStorage) return noStorage
        const all = spec.localStorage ? localStorageAddOn(spec) : csiDriverAddOn(spec)
        return { manifests: all.filter(([ref]) => (ref === STORAGECLASSES) === isClass) }
      }
      return {
        'default-storageclass': storage(true),
        ingress: spec.installer === 'minikube' ? minikubeIngress(spec) : ingressAddOn(spec, nodeIp),
        metallb:
          spec.provider === 'cloud'
            ? "The cloud provider already assigns this cluster's load balancers."
            : { manifests: metallbAddOn(spec), note: 'It has a pool of addresses already.' },
        'metrics-server': {
          manifests: metricsServerAddOn(spec),
          whenReady: [[APISERVICES, metricsApiService]],
        },
        'storage-provisioner': storage(false),
      }
    },
  }
}

/** The CA and the administrator's key pair, by their paths in ~/.minikube. */
export function minikubeFiles(spec: ClusterSpec, { fields: { keyPair } }: EmbeddedKubeconfig) {
  if (spec.installer !== 'minikube' || !keyPair) return undefined
  const ca = installedAuthority(spec)
  const client = `profiles/${clusterNameOf(spec)}/client`
  return {
    'ca.crt': ca.certificate,
    'ca.key': ca.key,
    [`${client}.crt`]: keyPair.certificate,
    [`${client}.key`]: keyPair.key,
  }
}

function nodesOf(sim: Simulation, role: 'master' | 'worker'): NodeMachine[] {
  return sim.machines
    .filter(({ spec }) => spec.role === role)
    .map((machine) => ({
      name: machine.id,
      ip: machine.ip,
      isMaster: role === 'master',
      isOn: machine.power === 'on',
      isOff: machine.power === 'off',
      isRunning: (process) => machine.process(process)?.status === 'running',
    }))
}

/**
 * minikube's controller listens on its only node's ports 80 and 443, so tutorials send requests to
 * `minikube ip`. Here a second Service has that address as its external IP.
 */
function ingressAddOn(spec: ClusterSpec, nodeIp: string | undefined): AddOn {
  const { manifests, webhook } = ingressNginxAddOn(spec)
  const [, controller] = manifests.find(([ref]) => ref === SERVICES) as Manifests[number]
  const { selector, ports } = (controller as Service).spec ?? {}
  const service = {
    metadata: { namespace: ingressController.namespace, name: 'minikube-ip' },
    spec: { selector, ports, externalIPs: nodeIp ? [nodeIp] : [] },
  }
  return {
    manifests: [...manifests, [SERVICES, service]],
    whenReady: webhook,
    note: 'Ingresses respond at their own address and at "minikube ip". ingress-nginx is retired, and Gateway API succeeds it.',
  }
}
