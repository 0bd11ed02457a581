// `kubectl proxy`. Mirrors `ProxyOptions.RunProxy` and `FilterServer` in k8s.io/kubectl.

import {
  isProxied,
  refuseWatch,
  toApiRequest,
  toHttpResponse,
} from '../../../client/http-conversion'
import { Future, wait } from '../../../sim/task'
import type { GapRecorder } from '../../../std/gap'
import type { Flags } from '../../../std/pflag/flags'
import { compileGoRegexp } from '../../../std/regex/go-regexp'
import { type HttpRequest, type HttpResponse, relayedTrace } from '../../../userland/net/network'
import { CliFailure } from '../../cobra/failure'
import type { Command } from '../call'
import type { ServerHandle } from '../environment'
import { interfaceOf } from '../interface/interface'
import { listenAddresses, randomPort } from './port-forward'

const forbidden: HttpResponse = { status: 403, body: 'Forbidden\n' }

export const proxy: Command = {
  ...interfaceOf('proxy'),
  *run(call) {
    const { flags, env } = call
    const port = flags.number('port') || randomPort(env)
    const accepts = flags.is('disable-filter') ? () => true : filterOf(flags)
    const { server } = call.client
    const { addresses, isLoopbackOnly } = yield* listenAddresses(call, [flags.text('address')])
    const isListening = env.listen(port, {
      name: 'kubectl',
      isLoopbackOnly,
      http: (request) => (accepts(request) ? forwardRequest(server, request, env) : forbidden),
    })
    if (!isListening) {
      throw new CliFailure(`listen tcp ${addresses[0]}:${port}: bind: address already in use`)
    }
    yield* call.print(`Starting to serve on ${isLoopbackOnly ? addresses[0] : '[::]'}:${port}\n`)
    yield* wait(new Future<void>())
  },
}

function filterOf(flags: Flags): (request: HttpRequest) => boolean {
  const acceptsHost = matcherOf(flags, 'accept-hosts')
  const acceptsPath = matcherOf(flags, 'accept-paths')
  const rejectsPath = matcherOf(flags, 'reject-paths')
  const rejectsMethod = matcherOf(flags, 'reject-methods')
  return ({ method, path: target, headers }) => {
    const [path = ''] = target.split('?')
    const host = (headers.host ?? '').replace(/:\d+$/, '')
    return !rejectsPath(path) && !rejectsMethod(method) && acceptsPath(path) && acceptsHost(host)
  }
}

/** Compiles a flag whose value is a comma-separated list of regular expressions. */
function matcherOf(flags: Flags, name: string): (text: string) => boolean {
  const expressions = flags
    .text(name)
    .split(',')
    .map((pattern) => {
      const expression = compileGoRegexp(pattern)
      if (typeof expression === 'string') throw new CliFailure(`--${name}: ${expression}`)
      return expression
    })
  return (text) => expressions.some((expression) => expression.test(text))
}

/**
 * Forwards a local HTTP request to the API server with kubectl's credentials. A connection error
 * becomes a 502 response.
 */
function forwardRequest(
  server: ServerHandle,
  request: HttpRequest,
  recorder: GapRecorder,
): Future<HttpResponse> | HttpResponse {
  const trace = isProxied(request.path) ? relayedTrace(request) : undefined
  const { token: _, ...apiRequest } = toApiRequest(request, trace)
  const refusal = refuseWatch(apiRequest, recorder)
  if (refusal) return refusal
  const response = new Future<HttpResponse>()
  server.send(apiRequest).onDone((received) => {
    response.resolve(toHttpResponse({ ...received, status: received.status || 502 }, apiRequest))
  })
  return response
}
