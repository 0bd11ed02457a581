// How the generic server responds when the API server calls it as an admission webhook, a conversion
// webhook or an aggregated API server. It keeps the cluster working, and reports that it is a guess.

import { guessHeader } from '../../../api/machinery/guess-header'
import { textOf } from '../../../std/bytes'
import { type GapRecorder, refusedGap } from '../../../std/gap'
import { parseJson } from '../../../std/json'
import type { HttpRequest, HttpResponse } from '../../net/network'
import { jsonResponse, pathOf } from '../servers/http'

interface Review {
  readonly apiVersion?: unknown
  readonly kind?: unknown
  readonly request?: { readonly uid?: unknown } | null
}

const extensionGap = (image: string, effect: string) =>
  refusedGap('program', image, `Kubarium doesn't simulate ${image}, so ${effect}`)

/** Returns the response to a request from the API server. Undefined for any other request. */
export function respondAsExtension(
  request: HttpRequest,
  image: string,
  recorder: GapRecorder,
): HttpResponse | undefined {
  const response =
    request.headers['x-remote-user'] === undefined
      ? respondToReview(request, image, recorder)
      : respondAsAggregatedApi(request, image, recorder)
  return response && { ...response, headers: { ...response.headers, [guessHeader]: image } }
}

function respondToReview(
  { method, body }: HttpRequest,
  image: string,
  recorder: GapRecorder,
): HttpResponse | undefined {
  const parsed = method === 'POST' ? parseJson(textOf(body)) : undefined
  const { apiVersion, kind, request } = ((parsed?.ok && parsed.value) || {}) as Review
  const reply = (response: object) =>
    jsonResponse({ apiVersion, kind, response: { uid: request?.uid, ...response } })
  if (kind === 'AdmissionReview') {
    const effect = 'its webhook admitted this request without checks or changes'
    const warning = recorder.recordGap({ ...extensionGap(image, effect), handling: 'guessed' })
    return reply({ allowed: true, warnings: [warning] })
  }
  if (kind !== 'ConversionReview') return undefined
  // A conversion can't carry a warning, and a wrong one would be stored.
  const message = recorder.recordGap(extensionGap(image, "it can't convert objects"))
  return reply({ result: { status: 'Failure', message } })
}

/** Serves an empty API, because an unavailable one would block the deletion of namespaces. */
function respondAsAggregatedApi(
  request: HttpRequest,
  image: string,
  recorder: GapRecorder,
): HttpResponse | undefined {
  const [, groupVersion, rest] = /^\/apis\/([^/]+\/[^/]+)\/?(.*)$/.exec(pathOf(request)) ?? []
  if (groupVersion === undefined) return undefined
  const apiVersion = 'v1'
  if (rest === '') {
    return jsonResponse({ kind: 'APIResourceList', apiVersion, groupVersion, resources: [] })
  }
  const message = recorder.recordGap(extensionGap(image, `${groupVersion} has no resources`))
  const status = { kind: 'Status', apiVersion, status: 'Failure', message, reason: 'NotFound' }
  return jsonResponse({ ...status, code: 404 }, 404)
}
