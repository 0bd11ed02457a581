import type { Cause } from '#engine/lab/diagnosis/causes'

/** The cause that the diagnosis must name as each challenge begins, in the order of their files. */
export const challengeCauses: readonly Cause['type'][] = [
  'image',
  'missingPart',
  'outOfMemory',
  'probeFails',
  'oldPodsInTheWay',
  'noMatch',
  'notListening',
  'policyBlocks',
  'missingObject',
  'crashes',
  'tainted',
  'drainBlocked',
  'processDown',
  'noForwarding',
  'noLeader',
  'controllerOff',
  'noQuorum',
  'storage',
  'endsAfterCall',
  'certificateExpired',
]
