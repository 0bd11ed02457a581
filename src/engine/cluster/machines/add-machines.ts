import { hasApiBalancer } from '../../lab/spec/spec'
import { datapath } from '../../node/network/datapath'
import { loadBalancer } from '../../node/network/load-balancer'
import type { Machine } from '../../sim/machine'
import type { ProcessEnv } from '../../sim/process'
import type { Simulation } from '../../sim/simulation'
import { type Micros, millis, seconds } from '../../sim/time'
import {
  apiServerOf,
  balancerIp,
  balancerName,
  masterIp,
  masterName,
  masterNames,
  outsideIp,
  outsideKeyword,
  outsideName,
} from '../addresses'
import { userKubeconfig } from '../control-plane/pki'
import { Outside } from '../outside'
import { advertisingNodes } from '../traffic/external-routes'
import { LaptopProcess, laptopName } from '../workstation/laptop-process'
import {
  entryIps,
  etcdMachine,
  lookUpHost,
  type MachineDeps,
  machine,
  masterMachine,
  workerMachine,
} from './machines'

/** The boot time of the user's computer, which has to be up before any other machine. */
export const outsideBootMicros: Micros = millis(1)

/**
 * Whether an IP address belongs to a master or a worker, whose ports are reachable from outside the
 * cluster.
 */
function isNodeIp(sim: Simulation, ip: string): boolean {
  const isNode = (role: string | undefined) => role === 'master' || role === 'worker'
  return sim.machines.some(({ ip: machineIp, spec }) => machineIp === ip && isNode(spec.role))
}

/**
 * Adds the user's computer, the API load balancer, the etcd machines, the masters and the workers,
 * all powered off.
 */
export function addMachines(sim: Simulation, deps: MachineDeps): void {
  const { spec, publicAddresses } = deps
  const outsideNetwork = datapath({
    gateways: () => entryIps(sim, spec, outsideIp),
    startTrace: (caller) => deps.requests.startTrace(caller),
    advertisers: (packet) => advertisingNodes(sim.machine(outsideName(spec)) as Machine, packet),
    isMachine: (ip) => ip === balancerIp || isNodeIp(sim, ip),
    machineAddresses: new Map(hasApiBalancer(spec) ? [[balancerName(spec), balancerIp]] : []),
    publicAddresses,
    localPorts: publicAddresses.localPorts,
  })
  const createLaptop = (env: ProcessEnv) => {
    const { Laptop, loginOptions } = deps.extras()
    const firstMaster = { name: masterName(spec, 1), ip: masterIp(spec, 1) }
    const kubeconfig = userKubeconfig(spec, firstMaster)
    const masterLogin = () => loginOptions(deps, { ...firstMaster, master: 1 })
    return new Laptop(env, { kubeconfig, images: deps.images, masterLogin }, deps.lab)
  }
  sim.addMachine({
    id: outsideName(spec),
    ip: outsideIp,
    role: 'client',
    lookUpHost,
    bootMicros: outsideBootMicros,
    boot: (host) => {
      host.start(outsideKeyword, (env) => new Outside(env, apiServerOf(spec)))
      host.start(laptopName, (env) => new LaptopProcess(() => createLaptop(env)))
      host.start('network', outsideNetwork)
    },
  })
  if (hasApiBalancer(spec)) addBalancer(sim, deps)
  for (let n = 1; n <= spec.etcdMachines; n++) sim.addMachine(etcdMachine(sim, deps, n))
  for (let n = 1; n <= spec.masters; n++) sim.addMachine(masterMachine(sim, deps, n))
  for (let n = 1; n <= spec.workers; n++) sim.addMachine(workerMachine(sim, deps, n))
}

function addBalancer(sim: Simulation, { spec, routes }: MachineDeps): void {
  routes.join(balancerName(spec), balancerIp)
  const backends = masterNames(spec).map((name) => `${name}:6443`)
  sim.addMachine({
    ...machine(sim, balancerName(spec), balancerIp, () => [
      { name: 'load-balancer', factory: loadBalancer({ backends }) },
    ]),
    role: 'load-balancer',
    bootMicros: seconds(1),
  })
}
