import type { Cluster } from '#engine/cluster/cluster'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { MachineChanges, RestoreProblem } from '#engine/lab/runs/outcome'
import type { LinkState } from '#engine/lab/state'
import type { Player } from '../player'
import { nothingPending } from './catch-up'
import { shellQuote, typeLine } from './play-and-wait'

/**
 * Adds and removes workers as the user did. Call this before repairing objects, which may refer to
 * their Nodes.
 */
export function repairFleet(
  { cluster, play }: Player,
  storedMachines: readonly MachineChanges[],
): void {
  for (const { name, addedBy, isRemoved } of storedMachines) {
    const hasExisted = cluster.sim.everyMachine.some(({ id }) => id === name)
    if (addedBy && !hasExisted) play({ command: addedBy })
    if (isRemoved && cluster.machine(name))
      play({ command: { type: 'removeWorker', machine: name } })
  }
}

/**
 * Stops systemd units, cuts links and powers off machines as the user did. Returns the remaining
 * differences.
 */
export async function repairFaults(
  player: Player,
  storedMachines: readonly MachineChanges[],
): Promise<RestoreProblem[]> {
  const { cluster, play } = player
  for (const [stored, live] of pairs(cluster, storedMachines)) {
    const { name } = stored
    for (const [verb, unit] of unitChanges(stored, live)) {
      await typeLine(player, `ssh ${shellQuote(name)} sudo systemctl ${verb} ${shellQuote(unit)}`)
    }
  }
  for (const [stored, live] of pairs(cluster, storedMachines)) {
    for (const command of linkCommands(stored, live, cluster)) play({ command })
    if (stored.isOff === live.isOff) continue
    play({ command: { type: stored.isOff ? 'powerOff' : 'powerOn', machine: stored.name } })
  }
  const missing = storedMachines.filter(
    ({ name, isRemoved }) => !isRemoved && !cluster.machine(name),
  )
  return [
    ...missing.map(({ name }) => ({ what: `Machine ${name}`, why: "it doesn't exist" })),
    ...pairs(cluster, storedMachines).flatMap(([stored, live]) => {
      return differencesOf(stored, live).map((why) => ({ what: `Machine ${stored.name}`, why }))
    }),
  ]
}

/**
 * Returns the faults in the stored run and in the live cluster, as a pair for each existing machine
 * that has a fault in either.
 */
function pairs(cluster: Cluster, storedMachines: readonly MachineChanges[]) {
  const byName = (list: readonly MachineChanges[]) =>
    new Map(list.map((changes) => [changes.name, changes]))
  const stored = byName(storedMachines)
  const live = byName(cluster.outcome(nothingPending).state.machines)
  return [...new Set([...stored.keys(), ...live.keys()])]
    .filter((name) => cluster.machine(name))
    .map((name): readonly [MachineChanges, MachineChanges] => {
      return [stored.get(name) ?? { name }, live.get(name) ?? { name }]
    })
}

function unitChanges(stored: MachineChanges, live: MachineChanges) {
  const onlyIn = (one: MachineChanges, other: MachineChanges) =>
    one.stoppedUnits?.filter((unit) => !other.stoppedUnits?.includes(unit)) ?? []
  return [
    ...onlyIn(stored, live).map((unit) => ['stop', unit] as const),
    ...onlyIn(live, stored).map((unit) => ['start', unit] as const),
  ]
}

/** Returns the link faults of `one` that `other` lacks or has in a different state. */
function linksOnlyIn(one: MachineChanges, other: MachineChanges): readonly LinkState[] {
  const states = new Map(other.links?.map(({ to, state }) => [to, state]))
  return one.links?.filter(({ to, state }) => states.get(to) !== state) ?? []
}

function linkCommands(
  stored: MachineChanges,
  live: MachineChanges,
  { sim }: Cluster,
): readonly LabCommand[] {
  const from = stored.name
  const missing = linksOnlyIn(stored, live)
  const commands = [
    ...linksOnlyIn(live, stored).map(({ to }): LabCommand => ({ type: 'healLink', from, to })),
    ...missing
      .filter(({ state }) => state === 'cut')
      .map(({ to }): LabCommand => ({ type: 'cutLink', from, to })),
  ]
  // The `slowLinks` command affects all links of a machine, so issue it only for a machine that has
  // a fault on every link. On its peers, only the link back to that machine is slow.
  const slow = missing.find(({ state }) => state === 'slow')
  if (!slow || (stored.links?.length ?? 0) < sim.machines.length - 1) return commands
  const { extraLatencyMicros = 0, lossPermille = 0 } = slow
  const latency = `${extraLatencyMicros / 1000}ms`
  return [...commands, { type: 'slowLinks', machine: from, latency, lossPermille }]
}

function differencesOf(stored: MachineChanges, live: MachineChanges): readonly string[] {
  const links = [...linksOnlyIn(stored, live), ...linksOnlyIn(live, stored)].map(({ to }) => to)
  return [
    ...(stored.isOff === live.isOff ? [] : [`it should be ${stored.isOff ? 'off' : 'on'}`]),
    ...(links.length > 0 ? [`its links to ${[...new Set(links)].join(', ')} differ`] : []),
    ...unitChanges(stored, live).map(([verb, unit]) => `systemctl couldn't ${verb} ${unit}`),
  ]
}
