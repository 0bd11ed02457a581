import { CloudAccount } from '../add-ons/cloud/provider/account'
import { providerName } from '../add-ons/cloud/provider/api'
import { flavorOf } from '../add-ons/cloud/provider/manners'
import { type ProviderServer, providerServer } from '../add-ons/cloud/provider/server'
import type { LabCommand } from '../lab/commands'
import { managedOf } from '../lab/spec'
import type { MachineState, ProviderState } from '../lab/state'
import { datapath } from '../node/network/datapath'
import { ipv6OfMachine } from '../node/network/machine-ipv6'
import { balancerServiceName } from '../node/network/public-addresses'
import type { Machine } from '../sim/machine'
import type { ProcessEnv } from '../sim/process'
import type { Simulation } from '../sim/simulation'
import { type Micros, seconds } from '../sim/time'
import { Caretaker, caretakerName } from './caretaker'
import { type Blueprint, machine, type WorkerWish } from './machines'
import { groupsOf } from './node-groups'
import { isWorker, nextWorker } from './workers'

const providerIp = '192.168.255.1'
/** The minimum time from ordering an instance until its systemd units start. */
const deliveryBase: Micros = seconds(25)
const deliverySpread: Micros = seconds(15)

export type CloudCommand = Extract<
  LabCommand,
  {
    type:
      | 'stopInstance'
      | 'startInstance'
      | 'deleteInstance'
      | 'setCloudApi'
      | 'setCloudQuota'
      | 'upgradeMasters'
  }
>

/**
 * A cluster's cloud provider. It creates the provider's machine and the user's account, and applies
 * the lab's cloud commands.
 */
export class Cloud {
  readonly #sim: Simulation
  readonly #blueprint: Blueprint
  readonly #account: CloudAccount
  #last: { machines: readonly MachineState[]; version: number; state: ProviderState } | undefined

  constructor(sim: Simulation, blueprint: Blueprint) {
    this.#sim = sim
    this.#blueprint = blueprint
    const { spec, publicAddresses } = blueprint
    const account = new CloudAccount({
      datacenter: {
        machines: () => sim.machines.filter((one) => this.#isInstance(one)),
        machine: (name) => {
          const found = sim.machine(name)
          return found && this.#isInstance(found) ? found : undefined
        },
        add: ({ name, cpu, memory }) => this.#deliver({ cpu, memory, group: name }),
      },
      internet: publicAddresses,
      flavor: flavorOf(spec),
      region: spec.region,
      groups: groupsOf(spec),
      isHosted: spec.hosted,
      podsPerNode: spec.podsPerNode,
      ...(spec.dualStack ? { ipv6Of: ipv6OfMachine } : {}),
    })
    this.#account = account
    const isManaged = managedOf(spec) !== 'plain'
    const masters = () => sim.machines.filter((one) => one.spec.role === 'master')
    const caretaker = (env: ProcessEnv) => new Caretaker(env, masters)
    const ip6 = spec.dualStack ? { ip6: ipv6OfMachine(providerIp) } : {}
    const units = [
      { name: 'network', factory: datapath({ publicAddresses, ...ip6 }) },
      { name: providerName, factory: providerServer(account, balancerServiceName) },
      ...(isManaged ? [{ name: caretakerName, factory: caretaker }] : []),
    ]
    sim.addMachine({
      ...machine(sim, providerName, providerIp, () => units),
      bootMicros: seconds(1),
    })
  }

  /** The provider's state for the page. Returns the same object as long as nothing has changed. */
  state(machines: readonly MachineState[]): ProviderState | undefined {
    const { version } = this.#account
    if (this.#last?.machines === machines && this.#last.version === version) return this.#last.state
    const server = this.#sim.machine(providerName)?.process(providerName)?.program
    const state = (server as ProviderServer | undefined)?.inspect()
    this.#last = state && { machines, version, state }
    return state
  }

  /**
   * Notifies the provider that a machine lost power. A managed offering restarts its masters
   * automatically.
   */
  powerLost(machine: Machine): void {
    if (machine.spec.role === 'master') this.#caretaker?.lost(machine)
  }

  get #caretaker(): Caretaker | undefined {
    const process = this.#sim.machine(providerName)?.process(caretakerName)
    return process?.program as Caretaker | undefined
  }

  /** Adds a worker instance outside any node group. Returns an error message on failure. */
  buy(wish: WorkerWish): string | undefined {
    const fault = this.#account.checkInstanceQuota(wish.cpu ?? this.#blueprint.spec.workerCpu)
    if (fault !== undefined) return fault.message
    const ordered = this.#order(wish)
    return typeof ordered === 'string' ? ordered : undefined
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
      const { upgraded, spec } = this.#blueprint
      if (!this.#caretaker) {
        return spec.hosted
          ? 'this provider has no newer release: one in the manner of gke, eks or aks has'
          : 'you run the masters yourself: use kubeadm upgrade'
      }
      return this.#caretaker.upgrade(({ id }) => void upgraded.add(id))
    }
    const instance = this.#account.machine(command.machine)
    if (!instance) return `"${command.machine}" is no instance of the provider`
    if (command.type === 'startInstance') instance.powerOn()
    else if (command.type === 'stopInstance') instance.powerOff('graceful')
    else if (isWorker(instance)) this.#account.delete(instance)
    else return `"${instance.id}" is no worker: only workers can be deleted; stop it instead`
    return undefined
  }

  #isInstance(one: Machine): boolean {
    const { role, isOwn } = one.spec
    const isMaster = role === 'master' || role === 'etcd'
    return (isWorker(one) && !isOwn) || (!this.#blueprint.spec.hosted && isMaster)
  }

  #order(wish: WorkerWish): Machine | string {
    const spec = nextWorker(this.#sim, this.#blueprint, wish)
    if (typeof spec === 'string') return spec
    const spread = this.#sim.random(`${spec.id}/delivery`).below(deliverySpread)
    const ordered = this.#sim.addMachine({ ...spec, bootMicros: deliveryBase + spread })
    ordered.powerOn()
    return ordered
  }

  #deliver(wish: WorkerWish): Machine | undefined {
    const ordered = this.#order(wish)
    return typeof ordered === 'string' ? undefined : ordered
  }
}
