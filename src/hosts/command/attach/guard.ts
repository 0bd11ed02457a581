import { requestInfo } from '#engine/api/machinery/request-info'
import { failure } from '#engine/api/machinery/status'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { AbortSignalLike, Transport, WatchSink } from '#engine/client/transport'
import { refusedByAttachHeader } from '#engine/lab/host/attachment'
import { isStream } from '../http-request'
import { isSecretRequest, type Permissions, refusalOf } from './allowlist'
import type { RawApiClient } from './api-client'
import { redactSecrets } from './redaction'
import { listOfTable, secretOfTable, withoutSecretData } from './secret-lists'

export function refusalResponse(what: string): ApiResponse<never> {
  const body = failure(403, 'Forbidden', `kubarium attach doesn't allow ${what}`)
  return { status: 403, body, headers: { [refusedByAttachHeader]: 'true' } }
}

/**
 * The only way from the page to the cluster: it refuses the requests that aren't on the allowlist,
 * lists Secrets without their data, and removes their values from the responses. It opens no
 * connection to a pod.
 */
export function guard(
  client: Pick<RawApiClient, 'send' | 'watch'>,
  permissions: Permissions,
): Transport {
  const check = (request: ApiRequest, asStream: boolean) => {
    const refusal = refusalOf(request, permissions)
    if (refusal || isStream(request) === asStream) return refusal
    return asStream ? 'streaming a single response' : 'a stream as a single response'
  }
  return {
    async send<T>(request: ApiRequest, signal?: AbortSignalLike) {
      const refusal = check(request, false)
      if (refusal) return refusalResponse(refusal)
      if (!isForSecrets(request)) return (await client.send(request, signal)) as ApiResponse<T>
      return redactResponse(await client.send(withoutSecretData(request), signal)) as ApiResponse<T>
    },
    watch(request, sink) {
      const refusal = check(request, true)
      if (refusal) {
        queueMicrotask(() => sink.onClose(refusalResponse(refusal)))
        return { close: () => {} }
      }
      const anySink = sink as WatchSink
      if (!isForSecrets(request)) return client.watch(request, anySink)
      return client.watch(withoutSecretData(request), redactingSink(anySink))
    },
    connect(_request, onFrame) {
      const response = refusalResponse('exec, attach or port-forward')
      queueMicrotask(() => onFrame({ type: 'done', response }))
      return { send: () => {} }
    },
  }
}

const isForSecrets = ({ method, path }: ApiRequest) => isSecretRequest(requestInfo(method, path))

const redactResponse = (response: ApiResponse): ApiResponse => ({
  ...response,
  body: listOfTable(redactSecrets(response.body)),
})

const redactingSink = (sink: WatchSink): WatchSink => ({
  onOpen: () => sink.onOpen?.(),
  onEvent: ({ type, object }) =>
    sink.onEvent({ type, object: secretOfTable(redactSecrets(object)) }),
  onClose: (end) => sink.onClose(redactResponse(end)),
})
