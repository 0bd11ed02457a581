// Asks a backend whether a pod's images may run: `plugin/pkg/admission/imagepolicy`.
import { formatGoDuration } from '../../../../std/go-duration'
import type { Pod } from '../../../generated/core-v1'
import type { PkiFileReader } from '../../../pki/files'
import { loadKubeconfig } from '../../../pki/kubeconfig'
import { PODS } from '../../../resources'
import { ConfigError, type ConfigOf, decodeConfig } from '../../../schema/config-file'
import { decodeValue } from '../../../schema/decode-value'
import { configStruct } from '../../../schema/schema'
import { type AdmissionAttributes, isCreateOf, isUpdateOf } from '../attributes'
import type { AdmissionContext, Waiting } from '../context'
import { type AdmissionPlugin, allowed, forbid } from '../plugin'

const policyFields = {
  kubeConfigFile: 'string',
  allowTTL: 'int64',
  denyTTL: 'int64',
  retryBackoff: 'int64',
  defaultAllow: 'bool',
} as const
const statusFields = { allowed: 'bool', reason: 'string', auditAnnotations: 'raw' } as const
const statusType = configStruct('v1alpha1.ImageReviewStatus', statusFields)
type ReviewStatus = ConfigOf<typeof statusFields>

const auditPrefix = 'imagepolicywebhook.image-policy.k8s.io'
const timeoutSeconds = 30
const cachedResponsesMax = 1024

/** `now` returns microseconds. Throws a `ConfigError` if `text` or its kubeconfig is invalid. */
export function imagePolicyWebhook(
  text: string,
  open: PkiFileReader,
  now: () => number,
): AdmissionPlugin {
  if (!text) throw new ConfigError('no config specified')
  const { imagePolicy = {} } = decodeConfig<{ imagePolicy?: ConfigOf<typeof policyFields> }>(text, {
    kind: 'AdmissionConfig',
    fields: { imagePolicy: configStruct('imagepolicy.imagePolicyWebhookConfig', policyFields) },
    onUnknownFields: () => {},
  })
  const allowTtl = ttlMicros(imagePolicy.allowTTL || 300)
  const denyTtl = ttlMicros(imagePolicy.denyTTL || 30)
  const { kubeConfigFile = '', defaultAllow } = imagePolicy
  const kubeconfig = loadKubeconfig(kubeConfigFile, kubeConfigFile ? open : () => '')
  if (typeof kubeconfig === 'string') throw new ConfigError(kubeconfig)
  const backend = { url: kubeconfig.server, kubeconfig }
  /** The backend's responses by the review's spec, oldest first. */
  const responseCache = new Map<string, { status: ReviewStatus; expiresAt: number }>()

  /** Returns the backend's decision, or the error of the call. */
  function* review(spec: object, context: AdmissionContext): Waiting<ReviewStatus | string> {
    const key = JSON.stringify(spec)
    const cached = responseCache.get(key)
    if (cached && now() < cached.expiresAt) return cached.status
    const header = { kind: 'ImageReview', apiVersion: 'imagepolicy.k8s.io/v1alpha1', metadata: {} }
    const body = { ...header, spec, status: { allowed: false } }
    const response = yield* context.postToWebhook(backend, body, timeoutSeconds)
    if (!response.ok) return response.error
    const { value, error } = decodeValue(statusType, response.body.status ?? {})
    if (error) return error
    const status = value as ReviewStatus
    const [oldest = ''] = responseCache.keys()
    if (responseCache.size >= cachedResponsesMax) responseCache.delete(oldest)
    responseCache.set(key, { status, expiresAt: now() + (status.allowed ? allowTtl : denyTtl) })
    return status
  }

  return {
    name: 'ImagePolicyWebhook',
    templateReuse: 'rerun',
    handles: (target) =>
      isCreateOf(target, PODS) ||
      isUpdateOf(target, PODS) ||
      target.subresource === 'ephemeralcontainers',
    *validate(attributes, context) {
      const status = yield* review(reviewSpec(attributes), context)
      if (typeof status === 'string') {
        if (!defaultAllow) return forbid(attributes, status)
        context.trace?.annotate(`${auditPrefix}/failed-open`, 'true')
        return allowed
      }
      context.trace?.annotateAll(auditPrefix, status.auditAnnotations)
      if (status.allowed) return allowed
      const denial = status.reason
        ? `image policy webhook backend denied one or more images: ${status.reason}`
        : 'one or more images rejected by webhook backend'
      return forbid(attributes, denial)
    },
  }
}

/** A TTL of -1 turns caching off. */
function ttlMicros(ttlSeconds: number): number {
  if (ttlSeconds >= -1 && ttlSeconds <= 30 * 60) return ttlSeconds * 1e6
  const got = formatGoDuration(ttlSeconds * 1e9)
  throw new ConfigError(`valid value is between 1s and 30m0s, got ${got}`)
}

function reviewSpec({ object, subresource, namespace }: AdmissionAttributes): object {
  const { metadata, spec } = object as Pod
  const { containers, initContainers = [], ephemeralContainers = [] } = spec
  const reviewed = subresource ? ephemeralContainers : [...containers, ...initContainers]
  const forwarded = Object.entries(metadata.annotations ?? {}).filter(([key]) =>
    key.includes('.image-policy.k8s.io/'),
  )
  const annotations = forwarded.length > 0 ? Object.fromEntries(forwarded) : undefined
  return { containers: reviewed.map(({ image }) => ({ image })), annotations, namespace }
}
