import { Future } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpResponse } from '../../net/network'
import { decodeResp } from '../redis/resp'
import { queryOf } from '../servers/http'
import { formatPhpSocketError, type PhpScript, phpPage } from './script'

const key = 'guestbook'
const redisTimeout = seconds(5)

/**
 * `guestbook.php` from the Kubernetes guestbook tutorial: writes to the Redis primary and reads
 * from its replicas. The argument names those two roles, such as `leader` and `follower`.
 */
export const guestbookOf =
  ([primary, replica]: readonly [primary: string, replica: string]): PhpScript =>
  (process, request) => {
    const { computer, variables } = process
    const query = queryOf(request)
    const command = query.get('cmd')
    if (command === undefined)
      return phpPage('<html><body><h1>PHP Version 8.4</h1></body></html>\n')
    const isWriting = command === 'set'
    const role = isWriting ? primary : replica
    const serviceHost = variables.get(`REDIS_${role.toUpperCase()}_SERVICE_HOST`)
    const host = (variables.get('GET_HOSTS_FROM') === 'env' && serviceHost) || `redis-${role}`
    const redisCommand = isWriting ? ['set', key, query.get('value') ?? ''] : ['get', key]
    const protocolMessage = { protocol: 'redis', session: '', text: JSON.stringify(redisCommand) }
    const response = new Future<HttpResponse>()
    computer.network.sendMessage(host, 6379, protocolMessage, redisTimeout).onDone((outcome) => {
      const fatal = (reason: string) =>
        phpPage(`<br />\n<b>Fatal error</b>:  Uncaught Predis\\${reason} in /var/www/html/vendor\n`)
      if (!outcome.ok) {
        const reason = `${formatPhpSocketError(outcome.fault)} [tcp://${host}:6379]`
        response.resolve(fatal(`Connection\\ConnectionException: ${reason}`))
        return
      }
      const reply = decodeResp(outcome.value)
      const isError = typeof reply === 'object' && 'error' in reply
      if (isError) response.resolve(fatal(`Response\\ServerException: ${reply.error}`))
      else {
        const json = isWriting ? '{"message": "Updated"}' : `{"data": "${reply ?? ''}"}`
        response.resolve(phpPage(json, 200, { 'Content-Type': 'application/json' }))
      }
    })
    return response
  }
