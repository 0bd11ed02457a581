// `kubectl proxy`. Mirrors `ProxyOptions.RunProxy` in k8s.io/kubectl.
import type { ApiRequest } from '../../../client/request'
import { Future, wait } from '../../../sim/task'
import { bytesOf, textOf } from '../../../userland/files/bytes'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import type { Command } from '../command'
import type { Server } from '../environment'
import { Failure } from '../failure'
import { interfaceOf } from '../interface/interface'
import { parseUrlQuery } from '../url-query'

export const proxy: Command = {
  ...interfaceOf('proxy'),
  *run(call) {
    const port = call.flags.number('port') || 8001
    const { server } = call.client
    const isListening = call.env.listen(port, {
      name: 'kubectl',
      http: (request) => forwardRequest(server, request),
    })
    if (!isListening) {
      throw new Failure(`listen tcp 127.0.0.1:${port}: bind: address already in use`)
    }
    yield* call.print(`Starting to serve on 127.0.0.1:${port}\n`)
    yield* wait(new Future<void>())
  },
}

/**
 * Forwards a local HTTP request to the API server with kubectl's credentials. A connection error
 * becomes a 502 response.
 */
function forwardRequest(server: Server, request: HttpRequest): Future<HttpResponse> {
  const [path = '/', search = ''] = request.path.split('?')
  const query = parseUrlQuery(search)
  const response = new Future<HttpResponse>()
  const apiRequest: ApiRequest = {
    method: request.method as ApiRequest['method'],
    path,
    query,
    contentType: request.headers['content-type'],
    accept: request.headers.accept,
    ...(request.body ? { body: textOf(request.body) } : {}),
  }
  server.send(apiRequest).onDone(({ status, body }) => {
    const text = typeof body === 'string' ? body : `${JSON.stringify(body, null, 2)}\n`
    response.resolve({
      status: status || 502,
      headers: { 'content-type': typeof body === 'string' ? 'text/plain' : 'application/json' },
      body: bytesOf(text),
    })
  })
  return response
}
