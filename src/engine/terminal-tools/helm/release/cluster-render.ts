// What templates read from the cluster: `.Capabilities` and `lookup`.

import { apiVersionOf, resourcePath } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import { fail } from '../../../std/go-template/syntax'
import type { KubectlList } from '../../kubectl/client'
import { statusOf } from '../../kubectl/failure'
import type { HelmCall } from '../call'
import type { Capabilities } from '../chart/capabilities'
import { HelmError } from '../chart/error'
import { templateHost } from '../chart/render-call'
import { failWithGap, type TemplateHost } from '../templates/host'

/** Helm's `getCapabilities`. */
export function* clusterCapabilities(call: HelmCall): Task<Capabilities> {
  const { gitVersion, major, minor } = yield* call.serverVersion()
  const names = (yield* call.client.resources()).flatMap((resource) => [
    apiVersionOf(resource),
    `${apiVersionOf(resource)}/${resource.kind}`,
  ])
  return { kubeVersion: { version: gitVersion, major, minor }, apiVersions: [...new Set(names)] }
}

type Query = [apiVersion: string, kind: string, namespace: string, name: string]
/** An object, a list or an error message. Undefined if the object doesn't exist. */
type Answer = object | string | undefined

/** The longest chain of lookups in which each depends on the result of the one before. */
const passesMax = 10
const lookupsMax = 2000

/**
 * Calls `render` with a host, whose `lookup` reads the cluster if `isOnline`. Rendering can't wait, so a pass
 * assumes that new lookups find nothing. If their requests do find something, it renders again.
 */
export function* renderWithHost<T>(
  call: HelmCall,
  isOnline: boolean,
  render: (host: TemplateHost) => T,
): Task<T> {
  const answers = new Map<string, Answer>()
  for (let pass = 0; pass < passesMax; pass++) {
    const pending = new Map<string, Query>()
    const lookup = (...query: Query) => {
      const key = query.join(' ')
      if (!answers.has(key)) pending.set(key, query)
      if (answers.size + pending.size > lookupsMax)
        failWithGap(refusedGap('program', 'lookup', `more than ${lookupsMax} lookups`))
      const answer = answers.get(key) ?? {}
      return typeof answer === 'string' ? fail(answer) : answer
    }
    const log: string[] = []
    let result: T | HelmError
    try {
      result = render({ ...templateHost(call, log), ...(isOnline && { lookup }) })
    } catch (error) {
      if (!(error instanceof HelmError)) throw error
      result = error
    }
    for (const [key, query] of pending) answers.set(key, yield* fetchAnswer(call, query))
    if ([...pending.keys()].some((key) => answers.get(key))) continue
    for (const line of log) yield* call.printError(line)
    if (result instanceof HelmError) throw result
    return result
  }
  throw new HelmError(
    refusedGap(
      'program',
      'lookup',
      `the chart has a chain of more than ${passesMax} dependent calls of lookup`,
    ),
  )
}

function* fetchAnswer(
  { client }: HelmCall,
  [apiVersion, kind, namespace, name]: Query,
): Task<Answer> {
  const resource = yield* client.kind(apiVersion, kind)
  if (!resource) {
    if ((yield* client.resources()).some((other) => apiVersionOf(other) === apiVersion))
      return undefined
    return `unable to get apiresource from unstructured: ${apiVersion}, Kind=${kind}: the server could not find the requested resource`
  }
  const path = resourcePath(resource, { namespace, name })
  const { status, body } = yield* client.send<KubectlList>({ method: 'GET', path })
  if (status === 404) return undefined
  if (status !== 200) return statusOf(status, body).message ?? ''
  if (name) return body
  const items = (body as KubectlList).items.map((item) => ({ apiVersion, kind, ...item }))
  return { ...body, items }
}
