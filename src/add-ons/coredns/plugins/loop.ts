import { Future } from '../../../sim/task'
import { newDnsQuery } from '../../../userland/dns/message'
import { once, type Plugin, type Reply, wrongCount } from '../plugin'

/** How many times the server may see its own probe query before it reports a loop. */
const seenMax = 2
const help = 'see https://coredns.io/plugins/loop#troubleshooting'

/**
 * CoreDNS's `loop` plugin: at startup the server sends itself a query for a random name. If that
 * query keeps coming back, there is a forwarding loop and the process exits.
 */
export const loop: Plugin = (lines, { keys, around, ask, onStart }, next) => {
  const line = once(lines)
  if (line.args.length > 0) wrongCount(line)
  const { zone, port } = keys[0] ?? { zone: '.', port: 53 }
  const number = () => `${around.random(2 ** 31)}${around.random(2 ** 30)}`
  const own = `${number()}.${number()}.${zone === '.' ? '' : zone}`
  let seen = 0
  let isOver = false
  onStart(() => {
    const message = newDnsQuery(own, 'HINFO', around.random(65_536))
    const client = {
      client: '127.0.0.1',
      port: 32_768 + around.random(28_000),
      protocol: 'udp',
    } as const
    const answer = ask({ message, name: own, type: 'HINFO', ...client, size: own.length + 17 })
    const end = () => {
      isOver = true
    }
    if ('onDone' in answer) answer.onDone(end)
    else end()
  })
  return (query) => {
    if (isOver || query.type !== 'HINFO' || query.name !== own) return next(query)
    if (++seen > seenMax) {
      const way = `(${query.client}:${query.port} -> :${port})`
      around.fail(
        `plugin/loop: Loop ${way} detected for zone "${zone}", ${help}. Query: "HINFO ${own}"`,
      )
      // The process is exiting: the probe gets no response.
      return new Future<Reply>()
    }
    return next(query)
  }
}
