// Sends objects to a CRD's conversion webhook and checks the result: apiextensions-apiserver's
// `webhookConverter`.
import { reviewVersions } from '../../../../api/custom-resources/definition/conversion'
import type {
  ConversionReview,
  CustomResourceDefinition,
} from '../../../../api/generated/apiextensions-v1'
import { checkLabels } from '../../../../api/kinds/checks'
import { validateAnnotations } from '../../../../api/kinds/metadata'
import { type FieldError, fieldErrorText, Path } from '../../../../api/machinery/field'
import { unknownErrorStatus } from '../../../../api/machinery/status'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { goQuote } from '../../../../std/go-text'
import { fieldOf, isPlainObject } from '../../../../std/plain-object'
import type { Parsed } from '../../handlers/parsed'
import { postToWebhook } from '../../outbound/post-to-webhook'
import type { StorageBackend } from '../../storage/storage-backend'
import { uuid } from '../../uuid'
import { pruneToVersion } from '../conversion'

const timeoutSeconds = 30

/** Converts objects to `apiVersion` with one call, or none if they all have that version. */
export function* convertByWebhook(
  backend: StorageBackend,
  crd: CustomResourceDefinition,
  { objects, apiVersion }: { readonly objects: readonly KubeObject[]; readonly apiVersion: string },
): Task<Parsed<readonly KubeObject[]>> {
  const originals = objects.filter((object) => object.apiVersion !== apiVersion)
  const [first] = originals
  if (!first) return { ok: true, value: objects }
  const fail = (problem: string): Parsed<never> => {
    const message = `conversion webhook for ${first.apiVersion}, Kind=${first.kind} ${problem}`
    return { ok: false, status: unknownErrorStatus(message) }
  }
  const { clientConfig = {}, conversionReviewVersions = [] } = crd.spec.conversion?.webhook ?? {}
  const version = conversionReviewVersions.find((name) => reviewVersions.includes(name))
  const review = {
    kind: 'ConversionReview',
    apiVersion: `apiextensions.k8s.io/${version}`,
    request: { uid: uuid(backend.env), desiredAPIVersion: apiVersion, objects: originals },
  }
  const response = yield* postToWebhook(backend, clientConfig, { review, timeoutSeconds })
  const results = response.ok ? convertedObjectsOf(response.body, review) : response.error
  if (typeof results === 'string') return fail(`failed: ${results}`)
  if (results.length !== originals.length) {
    return fail(`returned ${results.length} objects, expected ${originals.length}`)
  }
  const converted = new Map<KubeObject, KubeObject>()
  for (const [i, original] of originals.entries()) {
    const object = restoreMetadata(results[i], { ...original, apiVersion })
    if (typeof object === 'string') return fail(`returned invalid ${object}`)
    converted.set(original, pruneToVersion(crd, object))
  }
  return { ok: true, value: objects.map((object) => converted.get(object) ?? object) }
}

/** Returns the objects in a webhook's response, or the reason why it is not a success. */
function convertedObjectsOf(
  { apiVersion = '', kind = '', response }: ConversionReview,
  sent: ConversionReview,
): readonly unknown[] | string {
  const isV1 = sent.apiVersion?.endsWith('/v1')
  if (isV1 && (apiVersion !== sent.apiVersion || kind !== sent.kind)) {
    const expected = `${sent.apiVersion}, Kind=${sent.kind}`
    return `expected webhook response of ${expected}, got ${apiVersion || '/'}, Kind=${kind}`
  }
  if (!response) return 'no response provided'
  const { uid = '', result, convertedObjects } = response
  if (isV1 && uid !== sent.request?.uid) {
    return `expected response.uid="${sent.request?.uid}", got ${goQuote(String(uid))}`
  }
  if (result?.status === 'Success') return Array.isArray(convertedObjects) ? convertedObjects : []
  return String(
    result?.message || `response.result.status was '${result?.status ?? ''}', not 'Success'`,
  )
}

/**
 * Returns a converted object with the expected metadata, of which a webhook may change only the
 * labels and annotations. Otherwise returns what is invalid, and why.
 */
function restoreMetadata(result: unknown, expected: KubeObject): KubeObject | string {
  const received = fieldOf(result, 'metadata')
  for (const [field, name] of [
    ['apiVersion', 'groupVersion'],
    ['kind', 'kind'],
  ] as const) {
    const actual = fieldOf(result, field) ?? ''
    if (actual === expected[field]) continue
    return `object at index 0: invalid ${name} (expected ${expected[field]}, received ${actual})`
  }
  for (const field of ['name', 'namespace', 'uid'] as const) {
    const [before, after] = [expected.metadata[field] ?? '', fieldOf(received, field) ?? '']
    const name = field === 'uid' ? 'UID' : field
    if (before !== after) return `object: must have the same ${name}: ${before} != ${after}`
  }
  const [labels, annotations] = ['labels', 'annotations'].map((name) => fieldOf(received, name))
  if (!isStringMap(labels) || !isStringMap(annotations)) {
    return 'metadata: metadata.labels and metadata.annotations must be maps of strings'
  }
  const errors: FieldError[] = []
  checkLabels(labels ?? undefined, Path.of('metadata', 'labels'), errors)
  validateAnnotations(annotations ?? undefined, Path.of('metadata', 'annotation'), errors)
  if (errors[0]) return `metadata: ${fieldErrorText(errors[0])}`
  const { labels: _, annotations: __, ...fixed } = expected.metadata
  const metadata = { ...fixed, ...(labels && { labels }), ...(annotations && { annotations }) }
  return { ...(result as KubeObject), metadata }
}

function isStringMap(
  value: unknown,
): value is { readonly [key: string]: string } | null | undefined {
  if (value === undefined || value === null) return true
  return isPlainObject(value) && Object.values(value).every((item) => typeof item === 'string')
}
