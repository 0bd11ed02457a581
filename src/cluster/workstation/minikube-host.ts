// Gives the `minikube` program the cluster's machines and the manifests of its add-ons.
import { APISERVICES } from '../../api/api-service'
import type { Service } from '../../api/generated/core-v1'
import { SERVICES, STORAGECLASSES } from '../../api/resources'
import type { Dial } from '../../cli/workstation/kubectl-program'
import type { AddOn, MinikubeHost, NodeMachine } from '../../cli/workstation/minikube/host'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { Simulation } from '../../sim/simulation'
import { csiDriverAddOn } from '../add-ons/csi-driver'
import { ingressController, ingressNginxAddOn } from '../add-ons/ingress-nginx'
import { metallbAddOn } from '../add-ons/metallb'
import { metricsApiService, metricsServerAddOn } from '../add-ons/metrics-server'
import type { Manifests } from '../add-ons/shared-manifests'
import { apiServerOf } from '../addresses'

const noStorage =
  'This cluster has no storage backend. Choose one with a storage driver under "New cluster".'

export function minikubeHost(
  sim: Simulation,
  spec: ClusterSpec,
  dial: Dial,
): Omit<MinikubeHost, 'openPage'> {
  return {
    server: dial({ url: `https://${apiServerOf(spec)}`, isAdministrator: true }),
    hasLoadBalancers: spec.provider !== 'none',
    nodes: () => [...(spec.hosted ? [] : nodesOf(sim, 'master')), ...nodesOf(sim, 'worker')],
    addOns: (nodeIp) => {
      const storage = (isClass: boolean): AddOn | string => {
        if (!spec.storage) return noStorage
        const all = csiDriverAddOn(spec)
        return { manifests: all.filter(([ref]) => (ref === STORAGECLASSES) === isClass) }
      }
      return {
        'default-storageclass': storage(true),
        ingress: ingressAddOn(spec, nodeIp),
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

function nodesOf(sim: Simulation, role: 'master' | 'worker'): NodeMachine[] {
  return sim.machines
    .filter(({ spec }) => spec.role === role)
    .map((machine) => ({
      name: machine.id,
      ip: machine.ip,
      isMaster: role === 'master',
      isOn: machine.power === 'on',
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
