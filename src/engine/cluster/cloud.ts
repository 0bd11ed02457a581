import { CloudAccount } from '../add-ons/cloud/provider/account'
import { providerName } from '../add-ons/cloud/provider/api'
import { flavorOf } from '../add-ons/cloud/provider/flavors'
import {
  type DiskHandler,
  type ProviderServer,
  providerServer,
} from '../add-ons/cloud/provider/server'
import type { DiskRequest } from '../add-ons/csi/backend/api'
import { routeDeletionKey } from '../client/causes'
import type { LabCommand } from '../lab/commands/commands'
import { managedOf, usesCloudRoutes } from '../lab/spec/spec'
import { storageDriverOf } from '../lab/spec/storage-driver'
import type { MachineState, ProviderState } from '../lab/state'
import { datapath } from '../node/network/datapath'
import { ipv6OfMachine } from '../node/network/machine-ipv6'
import { balancerServiceName } from '../node/network/public-addresses'
import type { Machine } from '../sim/machine'
import type { ProcessEnv } from '../sim/process'
import type { Simulation } from '../sim/simulation'
import { type Micros, seconds } from '../sim/time'
import { providerIp, zoneOf } from './addresses'
import { HostedMasterRepair, masterRepairName } from './hosted-master-repair'
import { type MachineDeps, machine, type WorkerOptions } from './machines/machines'
import { isWorker, nextWorker, nextWorkerNumber } from './machines/workers'
import { groupsOf } from './node-groups'
import type { DiskProvider } from './storage'

const zoneKeys = ['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone']
/** The minimum time from ordering an instance until its systemd units start. */
const provisioningBase: Micros = seconds(25)
const provisioningSpread: Micros = seconds(15)

export type CloudCommand = Extract<
  LabCommand,
  {
    type:
      | 'stopInstance'
      | 'startInstance'
      | 'deleteInstance'
      | 'deleteRoute'
      | 'setCloudApi'
      | 'setCloudQuota'
      | 'upgradeMasters'
  }
>

const diskProvider = (account: CloudAccount): DiskProvider => ({
  isFailing: () => account.api === 'failing',
  instance: (name) => account.machine(name),
  checkDiskQuota: (gibs) => account.checkDiskQuota(gibs),
})

/**
 * A cluster's cloud provider. It creates the provider's machine and the user's account, and applies
 * the lab's cloud commands.
 */
export class Cloud {
  readonly #sim: Simulation
  readonly #machineDeps: MachineDeps
  readonly #account: CloudAccount
  #stateCache:
    | { machines: readonly MachineState[]; version: string; state: ProviderState }
    | undefined

  constructor(sim: Simulation, machineDeps: MachineDeps) {
    this.#sim = sim
    this.#machineDeps = machineDeps
    const { spec, publicAddresses, storage } = machineDeps
    const driverZoneKey = storage && storageDriverOf(spec).zoneKey
    const account = new CloudAccount({
      datacenter: {
        machines: () => sim.machines.filter((machine) => this.#isInstance(machine)),
        machine: (name) => {
          const found = sim.machine(name)
          return found && this.#isInstance(found) ? found : undefined
        },
        add: ({ name, cpu, memory }, zone) =>
          this.#tryProvision({ cpu, memory, zone, group: name }),
        zones: () => {
          const next = nextWorkerNumber(sim)
          return spec.zones.flatMap((_, offset) => zoneOf(spec, next + offset) ?? [])
        },
      },
      internet: publicAddresses,
      flavor: flavorOf(spec),
      region: spec.region,
      groups: groupsOf(spec),
      diskGibs: storage && (() => (storage.backend?.allocatedBytes ?? 0) / 2 ** 30),
      zoneKeys: zoneKeys.concat(driverZoneKey ?? []),
      isHosted: spec.hosted,
      podsPerNode: spec.podsPerNode,
      ...(spec.dualStack ? { ipv6Of: ipv6OfMachine } : {}),
    })
    this.#account = account
    if (usesCloudRoutes(spec)) machineDeps.routes.cloud = account
    if (storage) storage.provider = diskProvider(account)
    const disks: DiskHandler | undefined =
      storage && ((env, request) => storage.handle(env, request as DiskRequest))
    const isManaged = managedOf(spec) !== 'plain'
    const masters = () => sim.machines.filter((machine) => machine.spec.role === 'master')
    const masterRepair = (env: ProcessEnv) => new HostedMasterRepair(env, masters)
    const ip6 = spec.dualStack ? { ip6: ipv6OfMachine(providerIp) } : {}
    const units = [
      { name: 'network', factory: datapath({ publicAddresses, ...ip6 }) },
      { name: providerName, factory: providerServer(account, balancerServiceName, disks) },
      ...(isManaged ? [{ name: masterRepairName, factory: masterRepair }] : []),
    ]
    sim.addMachine({
      ...machine(sim, providerName, providerIp, () => units),
      bootMicros: seconds(1),
    })
  }

  /** The provider's state for the page. Returns the same object as long as nothing has changed. */
  state(machines: readonly MachineState[]): ProviderState | undefined {
    const version = `${this.#account.version}/${this.#machineDeps.storage?.backend?.allocatedBytes}`
    if (this.#stateCache?.machines === machines && this.#stateCache.version === version)
      return this.#stateCache.state
    const server = this.#sim.machine(providerName)?.process(providerName)?.program
    const state = (server as ProviderServer | undefined)?.inspect()
    this.#stateCache = state && { machines, version, state }
    return state
  }

  /**
   * Notifies the cloud provider that a machine lost power. A managed Kubernetes service restarts
   * its masters automatically.
   */
  onPowerLost(machine: Machine): void {
    if (machine.spec.role === 'master') this.#masterRepair?.scheduleRepair(machine)
  }

  get #masterRepair(): HostedMasterRepair | undefined {
    const process = this.#sim.machine(providerName)?.process(masterRepairName)
    return process?.program as HostedMasterRepair | undefined
  }

  /** Adds a worker instance outside any node group. Returns an error message on failure. */
  addInstance(options: WorkerOptions): string | undefined {
    const error = this.#account.checkInstanceQuota(options.cpu ?? this.#machineDeps.spec.workerCpu)
    if (error !== undefined) return error.message
    const provisioned = this.#provision(options)
    return typeof provisioned === 'string' ? provisioned : undefined
  }

  /**
   * Applies an action from the provider's console, which works even while the provider's API fails.
   * Returns an error message on failure.
   */
  perform(command: CloudCommand): string | undefined {
    if (command.type === 'setCloudApi') {
      this.#account.api = command.state
      return undefined
    }
    if (command.type === 'setCloudQuota') {
      this.#account.setQuota(command.quota, command.max)
      return undefined
    }
    if (command.type === 'upgradeMasters') {
      const { upgraded, spec } = this.#machineDeps
      if (!this.#masterRepair) {
        return spec.hosted
          ? 'this provider has no newer release: one in the manner of gke, eks or aks has'
          : 'you run the masters yourself: use kubeadm upgrade'
      }
      return this.#masterRepair.upgrade(({ id }) => void upgraded.add(id))
    }
    if (command.type === 'deleteRoute') return this.#deleteRoute(command.machine)
    const instance = this.#account.machine(command.machine)
    if (!instance) return `"${command.machine}" is no instance of the provider`
    if (command.type === 'startInstance') instance.powerOn()
    else if (command.type === 'stopInstance') instance.powerOff('graceful')
    else if (isWorker(instance)) this.#account.delete(instance)
    else return `"${instance.id}" is no worker: only workers can be deleted; stop it instead`
    return undefined
  }

  #deleteRoute(node: string): string | undefined {
    if (!usesCloudRoutes(this.#machineDeps.spec))
      return "this provider's network reaches pods without routes: use the preset cloud"
    if (this.#sim.machine(node)?.spec.isOwn)
      return `"${node}" is your own machine, and needs no route`
    if (!this.#account.deleteRoutesTo(node)) return `the provider has no route to "${node}"`
    const { causes } = this.#sim
    causes.addKey(routeDeletionKey(node), causes.current)
    return undefined
  }

  #isInstance(machine: Machine): boolean {
    const { role, isOwn } = machine.spec
    const isMaster = role === 'master' || role === 'etcd'
    return (isWorker(machine) && !isOwn) || (!this.#machineDeps.spec.hosted && isMaster)
  }

  #provision(options: WorkerOptions): Machine | string {
    const spec = nextWorker(this.#sim, this.#machineDeps, options)
    if (typeof spec === 'string') return spec
    const spread = this.#sim.random(`${spec.id}/delivery`).below(provisioningSpread)
    const provisioned = this.#sim.addMachine({ ...spec, bootMicros: provisioningBase + spread })
    provisioned.powerOn()
    return provisioned
  }

  #tryProvision(options: WorkerOptions): Machine | undefined {
    const provisioned = this.#provision(options)
    return typeof provisioned === 'string' ? undefined : provisioned
  }
}
