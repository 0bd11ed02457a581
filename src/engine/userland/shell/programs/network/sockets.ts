// `netstat` and iproute2's `ss`. Both list only listening sockets.

import type { Task } from '../../../../sim/task'
import { ignoredGap } from '../../../../std/gap'
import type { Socket } from '../../../net/network'
import { parseOptions, reportGap } from '../../options'
import type { Process } from '../../process'
import { route } from './links'

const listeningOnlyGap = ignoredGap(
  'option',
  'established connections',
  "Kubarium doesn't simulate established connections in this list; -l shows listening sockets",
)

function programOf({ computer }: Process, { pid, daemon }: Socket): string {
  if (daemon !== undefined) return daemon
  return computer.processes.find(pid)?.args[0]?.split('/').at(-1) ?? ''
}

/**
 * Returns the listening sockets of the selected protocol, or all of them if both protocols or
 * neither are selected.
 */
function selectSockets(process: Process, wantsTcp: boolean, wantsUdp: boolean): readonly Socket[] {
  const isAll = wantsTcp === wantsUdp
  const sockets = process.computer.network.sockets
  return sockets.filter(({ protocol }) => isAll || (protocol === 'tcp') === wantsTcp)
}

export function* netstat(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: 'ralntuwxepW',
    gnu: {
      short: 'sicgoMFCN',
      long: { listening: 'l', all: 'a', numeric: 'n', tcp: 't', udp: 'u', programs: 'p' },
    },
    ignored: 'w x e s i c g o M F C N',
    redundant: 'n W',
    operandsMax: 0,
    usage: '[-ral] [-tuwx] [-enWp]\n\nDisplay networking information',
  })
  if (typeof options === 'number') return options
  if (options.has('r')) return yield* route(process)
  const showsAll = options.has('a')
  const isListeningOnly = options.has('l') && !showsAll
  if (!isListeningOnly) yield* reportGap(process, listeningOnlyGap)
  const withPrograms = options.has('p')
  const state = isListeningOnly
    ? 'only servers'
    : showsAll
      ? 'servers and established'
      : 'w/o servers'
  const pidHeader = withPrograms ? 'PID/Program name    ' : ''
  const rows =
    isListeningOnly || showsAll ? selectSockets(process, options.has('t'), options.has('u')) : []
  const lines = rows.map((socket) => {
    const { protocol, address, port, pid } = socket
    const program = withPrograms ? `${pid || '-'}/${programOf(process, socket)}`.padEnd(20) : ''
    const local = `${address}:${port}`.padEnd(23)
    const socketState = (protocol === 'tcp' ? 'LISTEN' : '').padEnd(12)
    return `${protocol.padEnd(5)}      0      0 ${local} 0.0.0.0:*               ${socketState}${program}\n`
  })
  yield* process.print(
    `Active Internet connections (${state})\nProto Recv-Q Send-Q Local Address           Foreign Address         State       ${pidHeader}\n${lines.join('')}`,
  )
  return 0
}

export function* ss(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: 'hVnralmoepstudwx46Hiz',
    long: {
      listening: 'l',
      all: 'a',
      numeric: 'n',
      tcp: 't',
      udp: 'u',
      processes: 'p',
      'no-header': 'H',
    },
    ignored: 'h V r m o e s d w x 6 i z',
    redundant: 'n 4',
    operandsMax: 0,
    usage: '[ OPTIONS ] [ FILTER ]',
  })
  if (typeof options === 'number') return options
  if (!options.has('l')) yield* reportGap(process, listeningOnlyGap)
  const [tcp, udp] = [options.has('t'), options.has('u')]
  const rows = options.has('l') || options.has('a') ? selectSockets(process, tcp, udp) : []
  const netidHeader = tcp === udp ? 'Netid ' : ''
  const width = Math.max(13, ...rows.map(({ address }) => address.length + 5))
  const lines = rows.map((socket) => {
    const { protocol, address, port, pid } = socket
    const isTcp = protocol === 'tcp'
    const users = options.has('p')
      ? `users:(("${programOf(process, socket)}"${pid === 0 ? '' : `,pid=${pid}`},fd=6))`
      : ''
    const state = isTcp ? 'LISTEN 0      511   ' : 'UNCONN 0      0     '
    return `${netidHeader && protocol.padEnd(6)}${state}${address.padStart(width)}:${String(port).padEnd(5)}      0.0.0.0:*    ${users}\n`
  })
  const header = `${netidHeader}State  Recv-Q Send-Q${'Local Address'.padStart(width)}:Port Peer Address:PortProcess\n`
  yield* process.print((options.has('H') ? '' : header) + lines.join(''))
  return 0
}
