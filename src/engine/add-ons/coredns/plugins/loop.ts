import { Future } from '../../../sim/task'
import { newDnsQuery } from '../../../userland/dns/message'
import { type DnsReply, onlyDirective, type Plugin, wrongArgCount } from '../plugin'

/** How many times the server may see its own probe query before it reports a loop. */
const seenMax = 2
const help = 'see https://coredns.io/plugins/loop#troubleshooting'

/**
 * CoreDNS's `loop` plugin: at startup the server sends itself a query for a random name. If that
 * query keeps coming back, there is a forwarding loop and the process exits.
 */
export const loop: Plugin = (lines, { keys, deps, lookup, onStart }, next) => {
  const line = onlyDirective(lines)
  if (line.args.length > 0) wrongArgCount(line)
  const { zone, port } = keys[0] ?? { zone: '.', port: 53 }
  const randomLabel = () => `${deps.random(2 ** 31)}${deps.random(2 ** 30)}`
  const probeName = `${randomLabel()}.${randomLabel()}.${zone === '.' ? '' : zone}`
  let seen = 0
  let isProbeDone = false
  onStart(() => {
    const message = newDnsQuery(probeName, 'HINFO', deps.random(65_536))
    const client = {
      client: '127.0.0.1',
      port: 32_768 + deps.random(28_000),
      protocol: 'udp',
    } as const
    const answer = lookup({
      message,
      name: probeName,
      type: 'HINFO',
      ...client,
      size: probeName.length + 17,
    })
    const end = () => {
      isProbeDone = true
    }
    if ('onDone' in answer) answer.onDone(end)
    else end()
  })
  return (query) => {
    if (isProbeDone || query.type !== 'HINFO' || query.name !== probeName) return next(query)
    if (++seen > seenMax) {
      const connection = `(${query.client}:${query.port} -> :${port})`
      deps.fail(
        `plugin/loop: Loop ${connection} detected for zone "${zone}", ${help}. Query: "HINFO ${probeName}"`,
      )
      // CoreDNS is exiting, so the loop detection query never gets a response.
      return new Future<DnsReply>()
    }
    return next(query)
  }
}
