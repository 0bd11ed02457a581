// The replies that a machine's datapath returns for refused, failed and dropped packets.
import type { CallFailure } from '../../sim/network'
import { Future } from '../../sim/task'
import type { Reply } from './packet'

export const failed = (error: string): Reply => ({ type: 'failed', error })
export const refused = failed('Connection refused')

export const failureMessages: Record<CallFailure, string> = {
  refused: 'Connection refused',
  reset: 'Connection reset by peer',
  timeout: 'Connection timed out',
  'no route': 'No route to host',
}

/** Returns a reply that never resolves, for a dropped packet. */
export const noReply = (): Future<Reply> => new Future<Reply>()

export function immediateReply(reply: Reply): Future<Reply> {
  const future = new Future<Reply>()
  future.resolve(reply)
  return future
}
