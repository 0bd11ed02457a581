// `agnhost webhook` and `agnhost crd-conversion-webhook`: the admission and conversion webhooks of
// the Kubernetes e2e tests.

import { Future, type Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { encodeBase64 } from '../../../std/base64'
import { textOf } from '../../../std/bytes'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { serverCertificate } from '../servers/certificate'
import { GoFlags, type GoRoutes, reportBindError, serveMux } from '../servers/go'
import { jsonResponse, textResponse } from '../servers/http'
import { Server } from '../servers/server'

/** The fields of an API object that the test webhooks read. */
interface ReviewedObject {
  readonly metadata?: {
    readonly name?: string
    readonly labels?: { readonly [key: string]: string }
  }
  readonly data?: { readonly [key: string]: string }
  readonly spec?: {
    readonly containers?: readonly { readonly name: string }[]
    readonly initContainers?: readonly { readonly name: string }[]
  }
  readonly stdin?: boolean
  readonly container?: string
}

interface AdmissionRequest {
  readonly uid: string
  readonly name?: string
  readonly operation?: string
  readonly object?: ReviewedObject | null
  readonly oldObject?: ReviewedObject | null
}

interface Verdict {
  readonly allowed: boolean
  readonly status?: { readonly message?: string; readonly reason?: string; readonly code?: number }
  readonly patch?: readonly unknown[]
}

const allowed: Verdict = { allowed: true }
const testKey = 'webhook-e2e-test'

function deny(message: string): Verdict {
  return { allowed: false, status: { message } }
}

function allowWithPatch(op: string, path: string, value: unknown): Verdict {
  return { allowed: true, patch: [{ op, path, value }] }
}

/**
 * Denies creating or updating an object whose data contains `webhook-disallow`, and deleting an
 * object whose data contains `webhook-nondeletable`.
 */
function admitData(
  { operation, object, oldObject }: AdmissionRequest,
  [disallowedReason, nondeletableReason]: readonly [string, string],
): Verdict {
  const isDelete = operation === 'DELETE'
  const value = (isDelete ? oldObject : object)?.data?.[testKey]
  const isWrite = operation === 'CREATE' || operation === 'UPDATE'
  if (value === 'webhook-disallow' && isWrite)
    return { allowed: false, status: { reason: disallowedReason } }
  if (value === 'webhook-nondeletable' && isDelete)
    return { allowed: false, status: { reason: nondeletableReason } }
  return allowed
}

/**
 * The mutating test webhook: adds `mutation-stage-1` to an object's data, or `mutation-stage-2` if
 * the first key is already set. This shows that a second webhook receives the first webhook's
 * changes.
 */
function mutateData({ object }: AdmissionRequest): Verdict {
  const data = object?.data ?? {}
  if (data['mutation-stage-1'] === 'yes')
    return allowWithPatch('add', '/data/mutation-stage-2', 'yes')
  return data['mutation-start'] === 'yes'
    ? allowWithPatch('add', '/data/mutation-stage-1', 'yes')
    : allowed
}

/**
 * Validates a pod's label and container names. Undefined if the label `wait-forever` makes the
 * webhook hang.
 */
function admitPod({ object }: AdmissionRequest): Verdict | undefined {
  const label = object?.metadata?.labels?.[testKey]
  if (label === 'wait-forever') return undefined
  const violations = [
    ...(label === 'webhook-disallow' ? ['the pod contains unwanted label;'] : []),
    ...(object?.spec?.containers ?? []).flatMap(({ name }) =>
      name.includes('webhook-disallow') ? ['the pod contains unwanted container name;'] : [],
    ),
  ]
  return violations.length > 0 ? deny(violations.join(' ')) : allowed
}

function addLabel({ object }: AdmissionRequest): Verdict {
  const labels = object?.metadata?.labels ?? {}
  if (Object.keys(labels).length === 0)
    return allowWithPatch('add', '/metadata/labels', { 'added-label': 'yes' })
  if (labels['added-label'] === 'yes') return allowed
  const op = labels['added-label'] === undefined ? 'add' : 'replace'
  return allowWithPatch(op, '/metadata/labels/added-label', 'yes')
}

function mutatePod({ object }: AdmissionRequest): Verdict {
  const name = 'webhook-added-init-container'
  const isTarget = object?.metadata?.name === 'webhook-to-be-mutated'
  if (!isTarget || object?.spec?.initContainers?.some((other) => other.name === name))
    return allowed
  return allowWithPatch('add', '/spec/initContainers', [
    { image: 'webhook-added-image', name, resources: {} },
  ])
}

function addSidecar({ object }: AdmissionRequest, image: string): Verdict {
  const name = 'webhook-added-sidecar'
  if (image === '') {
    const message = 'No image specified by the sidecar-image parameter'
    return { allowed: false, status: { message, code: 500 } }
  }
  if (object?.spec?.containers?.some((other) => other.name === name)) return allowed
  return allowWithPatch('add', '/spec/containers/-', { image, name, resources: {} })
}

function admitAttach({ name, object }: AdmissionRequest): Verdict {
  const isTarget =
    name === 'to-be-attached-pod' && object?.stdin && object.container === 'container1'
  return isTarget ? deny("attaching to pod 'to-be-attached-pod' is not allowed") : allowed
}

/**
 * Responds to a v1 or v1beta1 AdmissionReview with the verdict of `admit`. If `admit` returns
 * undefined, the request hangs forever.
 */
function serveAdmission(
  request: HttpRequest,
  admit: (review: AdmissionRequest) => Verdict | undefined,
) {
  let review: {
    readonly apiVersion?: string
    readonly kind?: string
    readonly request?: AdmissionRequest
  }
  try {
    review = JSON.parse(textOf(request.body))
  } catch {
    return textResponse("Request could not be decoded: couldn't get version/kind\n", 400)
  }
  if (!review.request) return textResponse(`Unsupported group version kind: ${review.kind}\n`, 400)
  const verdict = admit(review.request)
  if (!verdict) return new Future<HttpResponse>()
  const { patch, ...rest } = verdict
  const change = patch ? { patch: encodeBase64(JSON.stringify(patch)), patchType: 'JSONPatch' } : {}
  return jsonResponse({
    kind: 'AdmissionReview',
    apiVersion: review.apiVersion,
    response: { uid: review.request.uid, ...rest, ...change },
  })
}

export function* webhook(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const port = flags.number('port', 443)
  const routeFor =
    (admit: (review: AdmissionRequest) => Verdict | undefined) =>
    ({ request }: { readonly request: HttpRequest }) =>
      serveAdmission(request, admit)
  const configMapReasons = [
    'the configmap contains unwanted key and value',
    'the configmap cannot be deleted because it contains unwanted key and value',
  ] as const
  const customResourceReasons = [
    'the custom resource contains unwanted data',
    'the custom resource cannot be deleted because it contains unwanted key and value',
  ] as const
  return yield* serveTls(process, flags, port, {
    '/add-label': routeFor(addLabel),
    '/always-allow-delay-5s': (context) => {
      const delayed = new Future<HttpResponse>()
      process.computer
        .sleep(seconds(5))
        .onDone(() => delayed.resolve(routeFor(() => allowed)(context) as HttpResponse))
      return delayed
    },
    '/always-deny': routeFor(() => deny('this webhook denies all requests')),
    '/configmaps': routeFor((review) => admitData(review, configMapReasons)),
    '/crd': routeFor(({ object }) =>
      object?.metadata?.labels?.[testKey] === 'webhook-disallow'
        ? deny('the crd contains unwanted label')
        : allowed,
    ),
    '/custom-resource': routeFor((review) => admitData(review, customResourceReasons)),
    '/mutating-configmaps': routeFor(mutateData),
    '/mutating-custom-resource': routeFor(mutateData),
    '/mutating-pods': routeFor(mutatePod),
    '/mutating-pods-sidecar': routeFor((review) => addSidecar(review, flags.text('sidecar-image'))),
    '/pods': routeFor(admitPod),
    '/pods/attach': routeFor(admitAttach),
    '/readyz': () => textResponse('ok'),
  })
}

/** Serves the routes over TLS, with the certificate from `--tls-cert-file`. */
function* serveTls(process: Process, flags: GoFlags, port: number, routes: GoRoutes): Task<number> {
  const server = new Server(process)
  const handler = serveMux(routes)
  const file = process.files.read(flags.text('tls-cert-file'))
  const certificate = serverCertificate(
    file.ok ? textOf(file.value) : '',
    process.computer.hostname,
  )
  const isBound = server.listen(port, {
    name: 'webhook',
    http: (request, from) => {
      const response = handler(request, from)
      if (!(response instanceof Future)) return { ...response, certificate }
      const withCertificate = new Future<HttpResponse>()
      response.onDone((value) => withCertificate.resolve({ ...value, certificate }))
      return withCertificate
    },
  })
  if (!isBound) return yield* reportBindError(process, port)
  return yield* server.run()
}

type CustomResource = { readonly [field: string]: unknown; readonly apiVersion?: string }

/**
 * Converts the example custom resource between v1 (`hostPort`) and v2 (`host` and `port`). Returns
 * an error message if the conversion fails.
 */
function convert(object: CustomResource, apiVersion: string): CustomResource | string {
  const { apiVersion: from } = object
  const [first, second] = ['stable.example.com/v1', 'stable.example.com/v2']
  if (from === apiVersion)
    return `conversion from a version to itself should not call the webhook: ${from}`
  if (from === first && apiVersion === second) {
    const { hostPort, ...rest } = object
    if (hostPort === undefined) return { ...rest, apiVersion }
    const [host, port, ...more] = String(hostPort).split(':')
    if (port === undefined || more.length > 0) return `invalid hostPort value \`${hostPort}\``
    return { ...rest, apiVersion, host, port }
  }
  if (from === second && apiVersion === first) {
    const { host, port, ...rest } = object
    if (host === undefined && port === undefined) return { ...rest, apiVersion }
    return { ...rest, apiVersion, hostPort: `${host ?? ''}:${port ?? ''}` }
  }
  return `unexpected conversion version "${apiVersion}"`
}

export function* conversionWebhook(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  return yield* serveTls(process, flags, flags.number('port', 443), {
    '/crdconvert': ({ request }) => {
      const review = JSON.parse(textOf(request.body)) as {
        readonly apiVersion: string
        readonly request: {
          readonly uid: string
          readonly desiredAPIVersion: string
          readonly objects: readonly CustomResource[]
        }
      }
      const { uid, desiredAPIVersion, objects } = review.request
      const results = objects.map((object) => convert(object, desiredAPIVersion))
      const failure = results.find((result) => typeof result === 'string')
      const response = failure
        ? { uid, convertedObjects: [], result: { status: 'Failure', message: failure } }
        : { uid, convertedObjects: results, result: { status: 'Success' } }
      return jsonResponse({ kind: 'ConversionReview', apiVersion: review.apiVersion, response })
    },
    '/readyz': () => textResponse('ok'),
  })
}
