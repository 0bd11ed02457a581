// The interface of an admission plugin: `MutationInterface` and `ValidationInterface` in apiserver's
// `admission` package.
import type { PodSpec } from '../../generated/core-v1'
import { forbiddenStatus } from '../../machinery/status'
import type { KubeObject } from '../../object'
import type { AdmissionAttributes, AdmissionTarget } from './attributes'
import {
  type AdmissionContext,
  type AdmissionRejection,
  groupResource,
  reject,
  type Waiting,
} from './context'
import type { Reinvocation } from './reinvocation'

/** A plugin's decision. A mutating plugin sets `object` to replace the request's object. */
export type AdmissionVerdict =
  { readonly ok: true; readonly object?: KubeObject } | AdmissionRejection

/** Undefined if the plugin has nothing to do for this request. */
export type PluginResult = AdmissionVerdict | undefined | Waiting<AdmissionVerdict | undefined>

export interface AdmissionPlugin {
  /** The name in `--enable-admission-plugins` and `--disable-admission-plugins`. */
  readonly name: string
  readonly isOffByDefault?: true
  /** True if the plugin runs webhooks or policies, and adds each of them to the trace itself. */
  readonly isDispatcher?: true
  readonly templateReuse: TemplateReuse
  /** Whether the plugin runs for such requests. The chain caches the result. */
  handles(target: AdmissionTarget): boolean
  /** The mutating phase. Must be idempotent, because the phase may run twice. */
  mutate?(
    attributes: AdmissionAttributes,
    context: AdmissionContext,
    reinvocation: Reinvocation,
  ): PluginResult
  /** The validating phase. The object is valid, and has its final name and form. */
  validate?(attributes: AdmissionAttributes, context: AdmissionContext): PluginResult
}

/**
 * Whether the result of `mutate` can be reused for the next pod of a template
 * (`pod-template-cache.ts`). `validate` runs for every pod in any case.
 *
 * - `rerun`: `mutate` runs for every pod, and neither reads nor changes its spec.
 * - `always`: the result depends only on the pod's spec.
 */
export type TemplateReuse = 'rerun' | 'always' | ConditionalReuse

export interface ConditionalReuse {
  /**
   * Returns what the result depends on besides the pod's spec. The result is reused while this
   * value stays the same (`===`) and is not `notReusable`.
   */
  dependency(attributes: AdmissionAttributes, context: AdmissionContext): unknown
  /** Replaces the parts of an admitted spec that are unique to each pod. */
  forNextPod?(admitted: PodSpec, sent: PodSpec, context: AdmissionContext): PodSpec
}

export const notReusable = Symbol('not reusable')

export const allowed: AdmissionVerdict = { ok: true }

export const mutated = (object: KubeObject): AdmissionVerdict => ({ ok: true, object })

/** Rejects a request with 403, like upstream's `NewForbidden`. */
export function forbid(
  { resource, name, object }: AdmissionAttributes,
  reason: string,
): AdmissionRejection {
  const shown = name || object?.metadata?.name || object?.metadata?.generateName || 'Unknown'
  return reject(forbiddenStatus(groupResource(resource), shown, reason))
}
