// Describes the user's lab commands.

import { type LabCommand, trafficPerSecondDefault } from '../../lab/commands/commands'
import { dockerPlace, type PushedTag, registryPlace } from '../../lab/commands/docker'
import { formatCount, formatList } from '../../lab/explanations/words'
import type { StepAction, StepObject } from '../../sim/causes'
import { labelOf } from './names'

/** The number of machines on each side of a split that a sentence names. */
const namedMachinesMax = 3

function formatGroup(machines: readonly string[]): string {
  if (machines.length <= namedMachinesMax) return formatList(machines)
  return `${machines[0]} and ${machines.length - 1} more machines`
}

/** Returns what the user did, as a clause in the past tense whose subject is "You". */
export function describeCommand(step: StepAction): string {
  if (step.verb === 'typeLine') return `ran “${step.text}”`
  const command = step.detail as LabCommand | undefined
  switch (command?.type) {
    case undefined:
      return step.text ?? step.verb
    case 'powerOff':
      return command.how === 'graceful'
        ? `shut ${command.machine} down`
        : `cut the power of ${command.machine}`
    case 'powerOn':
      return `powered ${command.machine} on`
    case 'restart':
      return `cut the power of ${command.machine}, and powered it on again`
    case 'isolate': {
      const others = command.from === 'peers' ? 'its peers' : 'the network'
      if (command.direction === 'in') return `cut the traffic from ${others} to ${command.machine}`
      if (command.direction === 'out') return `cut the traffic from ${command.machine} to ${others}`
      return `cut ${command.machine} off from ${others}`
    }
    case 'slowLinks':
      return `added ${command.latency} of latency${command.lossPermille ? ' and packet loss' : ''} to the links of ${command.machine}`
    case 'slowDisk':
      return `set the disk latency of ${command.machine} to ${command.latency}`
    case 'slowAttach':
      return `set the extra time for attaching a disk to ${command.delay}`
    case 'setStorageBackend':
      return command.state === 'ok' ? 'restored the storage API' : 'made the storage API fail'
    case 'setRegistry':
      return `set ${command.registry ? `the registry ${command.registry}` : 'every registry'} to “${command.state}”`
    case 'reconnect':
      return `repaired the links of ${command.machine}`
    case 'cutLink':
      return `cut the link from ${command.from} to ${command.to}`
    case 'healLink':
      return `repaired the link from ${command.from} to ${command.to}`
    case 'splitNetwork':
      return `split the network, with ${command.groups.map(formatGroup).join(' on one side and ')} on the other`
    case 'healNetwork':
      return 'repaired the network'
    case 'crashContainer':
      return `killed a container of ${labelOf(step.object as StepObject)}`
    case 'crashProcess':
      return `killed ${command.process} on ${command.machine}`
    case 'startTraffic': {
      const rate = formatCount(command.perSecond ?? trafficPerSecondDefault, 'request')
      return `started sending ${rate} per second to ${command.url}`
    }
    case 'stopTraffic':
      return 'stopped the traffic'
    case 'addWorker':
      return 'added a worker'
    case 'mapPort':
      return `mapped localhost:${command.hostPort} to ${command.machine}`
    case 'removeWorker':
      return `removed ${command.machine}`
    case 'stopInstance':
      return `stopped the instance ${command.machine}`
    case 'startInstance':
      return `started the instance ${command.machine}`
    case 'deleteInstance':
      return `deleted the instance ${command.machine}`
    case 'deleteRoute':
      return `deleted the route to the pods on ${command.machine}`
    case 'upgradeMasters':
      return 'asked the provider to upgrade the masters'
    case 'setCloudApi':
      return `set the provider's API to “${command.state}”`
    case 'setCloudQuota':
      return `set the provider's quota “${command.quota}” to ${command.max}`
    case 'addStandIns':
      return `added stand-ins for the containers in ${command.namespace}`
    case 'addDisks':
      return 'added the disks of the copied volumes'
    case 'loadImage':
      return `loaded the image ${command.image} onto every machine`
    case 'setImageTag':
      return describeImageTag(command)
    case 'describeImage':
      return `described the image ${command.image}`
    default:
      return `ran the lab command “${step.text}”`
  }
}

function describeImageTag({ image, places, source }: PushedTag): string {
  const [place] = places
  if (!source) return `removed the image ${image}`
  if (place === registryPlace) return `pushed the image ${image}`
  if (source.place === registryPlace) return `pulled the image ${image}`
  if (place === dockerPlace) return `tagged the image ${image}`
  return `loaded the image ${image} onto ${places.length > 1 ? `${places.length} nodes` : place}`
}
