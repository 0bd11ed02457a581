// The status line of a real cluster, which has only what the API reports.
import { clockText } from '../../base/time'
import { formatCount, formatList, pluralize } from '../../base/words'
import { shortMachineName } from '../machine/names'
import { NODE_HIDDEN } from '../pod/state'
import type { ClusterFacts, ClusterStatus } from './status'

const NAMED_NODES_MAX = 2

function nodesText(names: readonly string[], state: string): readonly string[] {
  if (names.length === 0) return []
  const which =
    names.length > NAMED_NODES_MAX
      ? formatCount(names.length, 'Node')
      : formatList(names.map(shortMachineName))
  return [`${which} ${pluralize(names.length, 'is')} ${state}.`]
}

/** Like `clusterStatus`, but names no cause, because the API doesn't report any. */
export function reportedStatus({ health, nodeReady, pressured = [] }: ClusterFacts): ClusterStatus {
  if (health.state === 'starting') return { tone: 'starting', sentence: 'Connecting…' }
  if (health.state === 'silent') {
    const sentence = `The page has had no updates since ${clockText(health.since, 0)}.`
    return { tone: 'silent', sentence }
  }
  const nodes = Object.keys(nodeReady).filter((name) => nodeReady[name] !== NODE_HIDDEN)
  if (nodes.length === 0) return { tone: 'calm', sentence: '' }
  const notReady = nodes.filter((name) => nodeReady[name] !== 'True')
  const faults = [
    ...nodesText(notReady, 'NotReady'),
    ...nodesText(pressured, 'under resource pressure'),
  ]
  const count = `Nodes ready: ${nodes.length - notReady.length} of ${nodes.length}.`
  return { tone: faults.length > 0 ? 'degraded' : 'calm', sentence: [count, ...faults].join(' ') }
}
