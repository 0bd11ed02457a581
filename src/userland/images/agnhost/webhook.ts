// `agnhost webhook` and `agnhost crd-conversion-webhook`: the admission and conversion webhooks of
// the Kubernetes e2e tests.
import { encodeBase64 } from '../../../api/machinery/base64'
import { Future, type Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../files/bytes'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { certificateIn } from '../servers/certificate'
import { bindFault, GoFlags, type Routes, routed } from '../servers/go'
import { jsonAnswer, textAnswer } from '../servers/http'
import { Server } from '../servers/server'

/** The fields of an API object that the test webhooks read. */
interface Reviewed {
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

interface Review {
  readonly uid: string
  readonly name?: string
  readonly operation?: string
  readonly object?: Reviewed | null
  readonly oldObject?: Reviewed | null
}

interface Verdict {
  readonly allowed: boolean
  readonly status?: { readonly message?: string; readonly reason?: string; readonly code?: number }
  readonly patch?: readonly unknown[]
}

const allowed: Verdict = { allowed: true }
const key = 'webhook-e2e-test'

function refused(message: string): Verdict {
  return { allowed: false, status: { message } }
}

function patched(op: string, path: string, value: unknown): Verdict {
  return { allowed: true, patch: [{ op, path, value }] }
}

/**
 * Denies creating or updating an object whose data contains `webhook-disallow`, and deleting an
 * object whose data contains `webhook-nondeletable`.
 */
function judgeData(
  { operation, object, oldObject }: Review,
  [unwanted, kept]: readonly [string, string],
): Verdict {
  const isDeleted = operation === 'DELETE'
  const value = (isDeleted ? oldObject : object)?.data?.[key]
  const isChanged = operation === 'CREATE' || operation === 'UPDATE'
  if (value === 'webhook-disallow' && isChanged)
    return { allowed: false, status: { reason: unwanted } }
  if (value === 'webhook-nondeletable' && isDeleted)
    return { allowed: false, status: { reason: kept } }
  return allowed
}

/**
 * Mutates an object's data in two stages, to show that a second webhook receives the first
 * webhook's changes.
 */
function mutateData({ object }: Review): Verdict {
  const data = object?.data ?? {}
  if (data['mutation-stage-1'] === 'yes') return patched('add', '/data/mutation-stage-2', 'yes')
  return data['mutation-start'] === 'yes'
    ? patched('add', '/data/mutation-stage-1', 'yes')
    : allowed
}

/**
 * Validates a pod's label and container names. Undefined if the label `wait-forever` makes the
 * webhook hang.
 */
function judgePod({ object }: Review): Verdict | undefined {
  const label = object?.metadata?.labels?.[key]
  if (label === 'wait-forever') return undefined
  const faults = [
    ...(label === 'webhook-disallow' ? ['the pod contains unwanted label;'] : []),
    ...(object?.spec?.containers ?? []).flatMap(({ name }) =>
      name.includes('webhook-disallow') ? ['the pod contains unwanted container name;'] : [],
    ),
  ]
  return faults.length > 0 ? refused(faults.join(' ')) : allowed
}

function addLabel({ object }: Review): Verdict {
  const labels = object?.metadata?.labels ?? {}
  if (Object.keys(labels).length === 0)
    return patched('add', '/metadata/labels', { 'added-label': 'yes' })
  if (labels['added-label'] === 'yes') return allowed
  const op = labels['added-label'] === undefined ? 'add' : 'replace'
  return patched(op, '/metadata/labels/added-label', 'yes')
}

function mutatePod({ object }: Review): Verdict {
  const name = 'webhook-added-init-container'
  const isMeant = object?.metadata?.name === 'webhook-to-be-mutated'
  if (!isMeant || object?.spec?.initContainers?.some((other) => other.name === name)) return allowed
  return patched('add', '/spec/initContainers', [
    { image: 'webhook-added-image', name, resources: {} },
  ])
}

function addSidecar({ object }: Review, image: string): Verdict {
  const name = 'webhook-added-sidecar'
  if (image === '') {
    const message = 'No image specified by the sidecar-image parameter'
    return { allowed: false, status: { message, code: 500 } }
  }
  if (object?.spec?.containers?.some((other) => other.name === name)) return allowed
  return patched('add', '/spec/containers/-', { image, name, resources: {} })
}

function judgeAttach({ name, object }: Review): Verdict {
  const isMeant =
    name === 'to-be-attached-pod' && object?.stdin && object.container === 'container1'
  return isMeant ? refused("attaching to pod 'to-be-attached-pod' is not allowed") : allowed
}

const never = new Future<HttpResponse>()

/**
 * Responds to a v1 or v1beta1 AdmissionReview with the verdict of `admit`. If `admit` returns
 * undefined, the request hangs forever.
 */
function reviewed(request: HttpRequest, judge: (review: Review) => Verdict | undefined) {
  let review: { readonly apiVersion?: string; readonly kind?: string; readonly request?: Review }
  try {
    review = JSON.parse(textOf(request.body))
  } catch {
    return textAnswer("Request could not be decoded: couldn't get version/kind\n", 400)
  }
  if (!review.request) return textAnswer(`Unsupported group version kind: ${review.kind}\n`, 400)
  const verdict = judge(review.request)
  if (!verdict) return never
  const { patch, ...rest } = verdict
  const change = patch ? { patch: encodeBase64(JSON.stringify(patch)), patchType: 'JSONPatch' } : {}
  return jsonAnswer({
    kind: 'AdmissionReview',
    apiVersion: review.apiVersion,
    response: { uid: review.request.uid, ...rest, ...change },
  })
}

export function* webhook(process: Process, args: readonly string[]): Task<number> {
  const flags = new GoFlags(args)
  const port = flags.number('port', 443)
  const by =
    (judge: (review: Review) => Verdict | undefined) =>
    ({ request }: { readonly request: HttpRequest }) =>
      reviewed(request, judge)
  const mapWords = [
    'the configmap contains unwanted key and value',
    'the configmap cannot be deleted because it contains unwanted key and value',
  ] as const
  const customWords = [
    'the custom resource contains unwanted data',
    'the custom resource cannot be deleted because it contains unwanted key and value',
  ] as const
  return yield* serveTls(process, flags, port, {
    '/add-label': by(addLabel),
    '/always-allow-delay-5s': (asked) => {
      const late = new Future<HttpResponse>()
      process.computer
        .sleep(seconds(5))
        .onDone(() => late.resolve(by(() => allowed)(asked) as HttpResponse))
      return late
    },
    '/always-deny': by(() => refused('this webhook denies all requests')),
    '/configmaps': by((review) => judgeData(review, mapWords)),
    '/crd': by(({ object }) =>
      object?.metadata?.labels?.[key] === 'webhook-disallow'
        ? refused('the crd contains unwanted label')
        : allowed,
    ),
    '/custom-resource': by((review) => judgeData(review, customWords)),
    '/mutating-configmaps': by(mutateData),
    '/mutating-custom-resource': by(mutateData),
    '/mutating-pods': by(mutatePod),
    '/mutating-pods-sidecar': by((review) => addSidecar(review, flags.text('sidecar-image'))),
    '/pods': by(judgePod),
    '/pods/attach': by(judgeAttach),
    '/readyz': () => textAnswer('ok'),
  })
}

/** Serves the routes over TLS, with the certificate from `--tls-cert-file`. */
function* serveTls(process: Process, flags: GoFlags, port: number, routes: Routes): Task<number> {
  const server = new Server(process)
  const answer = routed(routes)
  const file = process.files.read(flags.text('tls-cert-file'))
  const certificate = certificateIn(file.ok ? textOf(file.value) : '', process.computer.hostname)
  const isFree = server.listen(port, {
    name: 'webhook',
    http: (request, from) => {
      const given = answer(request, from)
      if (!(given instanceof Future)) return { ...given, certificate }
      const shown = new Future<HttpResponse>()
      given.onDone((value) => shown.resolve({ ...value, certificate }))
      return shown
    },
  })
  if (!isFree) return yield* bindFault(process, port)
  return yield* server.run()
}

type Custom = { readonly [field: string]: unknown; readonly apiVersion?: string }

/**
 * Converts the example custom resource between v1 (`hostPort`) and v2 (`host` and `port`). Returns
 * an error message if the conversion fails.
 */
function converted(object: Custom, apiVersion: string): Custom | string {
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
          readonly objects: readonly Custom[]
        }
      }
      const { uid, desiredAPIVersion, objects } = review.request
      const results = objects.map((object) => converted(object, desiredAPIVersion))
      const fault = results.find((result) => typeof result === 'string')
      const response = fault
        ? { uid, convertedObjects: [], result: { status: 'Failure', message: fault } }
        : { uid, convertedObjects: results, result: { status: 'Success' } }
      return jsonAnswer({ kind: 'ConversionReview', apiVersion: review.apiVersion, response })
    },
    '/readyz': () => textAnswer('ok'),
  })
}
