import { ApiClient } from '../../client/api-client'
import { anonymousUser } from '../../client/request'
import type { ProcessEnv } from '../../sim/process'
import { seconds } from '../../sim/time'
import { userAgent } from '../../terminal-tools/kubectl/environment'
import type { Dial } from '../../terminal-tools/workstation/kubectl-program'
import { administrator } from '../outside'
import type { UserActions } from '../user-actions/user-actions'

/** kubectl's timeout for an API request. It is longer than the API server's own request timeout. */
const requestTimeout = seconds(70)

/** Extracts `host:port` from a server URL such as `https://lb-1:6443/`. */
const hostOf = (url: string) => url.replace(/^https?:\/\//, '').replace(/\/.*$/, '')

/**
 * Connects kubectl to an API server from the machine that it runs on. If `actions` is given, it
 * records kubectl's writes.
 */
export function kubectlDial(env: ProcessEnv, actions?: UserActions, actor = 'user'): Dial {
  return ({ url, certificate, token, trust, isAdministrator }) => {
    const server = hostOf(url)
    const identity = isAdministrator ? administrator : anonymousUser
    const options = { server, identity, userAgent, actor, timeout: requestTimeout }
    const client = new ApiClient(env, { ...options, certificate, trust, token: () => token })
    return {
      send: (request) => {
        const send = () => env.spawn(client.send<never>(request))
        return actions ? actions.send(request, send) : send()
      },
      watch: (request, sink) => client.openWatch(request, sink),
      connect: (request, onFrame) => client.connect(request, onFrame),
    }
  }
}
