import { Future } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpResponse } from '../../net/network'
import { decode } from '../redis/resp'
import { queryOf } from '../servers/http'
import { type PhpScript, phpPage, socketFault } from './script'

const key = 'guestbook'
const patience = seconds(5)

/**
 * `guestbook.php` from the Kubernetes guestbook tutorial: writes to the Redis primary and reads
 * from its replicas. The argument names those two roles, such as `leader` and `follower`.
 */
export const guestbookOf =
  ([first, copy]: readonly [first: string, copy: string]): PhpScript =>
  (process, request) => {
    const { computer, variables } = process
    const query = queryOf(request)
    const command = query.get('cmd')
    if (command === undefined)
      return phpPage('<html><body><h1>PHP Version 8.4</h1></body></html>\n')
    const isWriting = command === 'set'
    const role = isWriting ? first : copy
    const named = variables.get(`REDIS_${role.toUpperCase()}_SERVICE_HOST`)
    const host = (variables.get('GET_HOSTS_FROM') === 'env' && named) || `redis-${role}`
    const words = isWriting ? ['set', key, query.get('value') ?? ''] : ['get', key]
    const talk = { protocol: 'redis', session: '', text: JSON.stringify(words) }
    const given = new Future<HttpResponse>()
    computer.network.talk(host, 6379, talk, patience).onDone((outcome) => {
      const fatal = (why: string) =>
        phpPage(`<br />\n<b>Fatal error</b>:  Uncaught Predis\\${why} in /var/www/html/vendor\n`)
      if (!outcome.ok) {
        const why = `${socketFault(outcome.fault)} [tcp://${host}:6379]`
        given.resolve(fatal(`Connection\\ConnectionException: ${why}`))
        return
      }
      const reply = decode(outcome.value)
      const isFault = typeof reply === 'object' && 'error' in reply
      if (isFault) given.resolve(fatal(`Response\\ServerException: ${reply.error}`))
      else {
        const json = isWriting ? '{"message": "Updated"}' : `{"data": "${reply ?? ''}"}`
        given.resolve(phpPage(json, 200, { 'Content-Type': 'application/json' }))
      }
    })
    return given
  }
