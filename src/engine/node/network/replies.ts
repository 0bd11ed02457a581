// The replies that a machine's datapath returns for refused, failed and dropped packets.
import type { CallFailure } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type { Packet, PacketReply } from './packet'

export const failed = (error: string): PacketReply => ({ type: 'failed', error })
export const refused = failed('Connection refused')

export const failureMessages: Record<CallFailure, string> = {
  refused: 'Connection refused',
  reset: 'Connection reset by peer',
  timeout: 'Connection timed out',
  dropped: 'Connection timed out',
  'no route': 'No route to host',
}

/** How long Linux retransmits an unanswered SYN, with the default `net.ipv4.tcp_syn_retries`. */
const synTimeout: Micros = seconds(130)

/** Returns the reply to a dropped packet, which stays pending until the sender times out. */
export function dropPacket({ clock }: ProcessEnv, { timeout }: Packet): Future<PacketReply> {
  const reply = new Future<PacketReply>()
  const fail = () => reply.resolve(failed(failureMessages.timeout))
  if (timeout > synTimeout) clock.after(synTimeout, fail, 'http.timeout')
  return reply
}
