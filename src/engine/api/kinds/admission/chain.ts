// Runs the enabled admission plugins in order: upstream's `chainAdmissionHandler` and `reinvoker`.
import type { KubeObject } from '../../object'
import type { AdmissionEntry } from '../../request-trace'
import { type AdmissionAttributes, type AdmissionTarget, withObject } from './attributes'
import type { AdmissionContext, AdmissionRejection, Waiting } from './context'
import type { AdmissionPlugin, AdmissionVerdict } from './plugin'
import { Reinvocation } from './reinvocation'

/** The plugins that handle one operation on one resource, by phase. */
export interface PluginPhases {
  readonly mutating: readonly AdmissionPlugin[]
  readonly validating: readonly AdmissionPlugin[]
}

export const noPhases: PluginPhases = { mutating: [], validating: [] }

/** The enabled plugins of one API server. */
export class AdmissionChain {
  readonly #plugins: readonly AdmissionPlugin[]
  /**
   * The plugins of each resource, subresource and operation, bounded by the served resources. A
   * Lease update then asks 4 plugins instead of all of them.
   */
  readonly #phasesCache = new WeakMap<object, Map<string, Record<string, PluginPhases>>>()

  constructor(plugins: readonly AdmissionPlugin[]) {
    this.#plugins = plugins
  }

  includes(plugin: AdmissionPlugin): boolean {
    return this.#plugins.includes(plugin)
  }

  phasesFor(target: AdmissionTarget): PluginPhases {
    const { resource, subresource, operation } = target
    const cached = this.#phasesCache.get(resource)?.get(subresource)?.[operation]
    if (cached) return cached
    const handling = this.#plugins.filter((plugin) => plugin.handles(target))
    const phases = {
      mutating: handling.filter(({ mutate }) => mutate),
      validating: handling.filter(({ validate }) => validate),
    }
    const bySubresource = this.#phasesCache.get(resource) ?? new Map()
    bySubresource.set(subresource, { ...bySubresource.get(subresource), [operation]: phases })
    this.#phasesCache.set(resource, bySubresource)
    return phases
  }
}

/** The request's object after the mutating phase. Undefined for DELETE. */
export type MutatedObject =
  { readonly ok: true; readonly object: KubeObject | undefined } | AdmissionRejection

/** Runs the mutating phase, and runs it again if a webhook or policy has changed the object. */
export function* runMutating(
  plugins: readonly AdmissionPlugin[],
  initial: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<MutatedObject> {
  context.trace?.enter('Mutating admission')
  const reinvocation = new Reinvocation()
  let attributes = initial
  for (;;) {
    for (const plugin of plugins) {
      const result = plugin.mutate?.(attributes, context, reinvocation)
      const verdict = result && 'next' in result ? yield* result : result
      if (!verdict) continue
      const before = attributes.object
      const after = (verdict.ok && verdict.object) || before
      const isRepeat = reinvocation.isSecondPass && verdict.ok && after === before
      if (!plugin.isDispatcher && !isRepeat) {
        context.trace?.addAdmission(entryOf(plugin, verdict, { phase: 'mutating', before, after }))
      }
      if (!verdict.ok) return verdict
      attributes = withObject(attributes, after)
    }
    if (reinvocation.isSecondPass || !reinvocation.needsSecondPass) break
    reinvocation.isSecondPass = true
  }
  return { ok: true, object: attributes.object }
}

/** Runs the validating phase. Returns undefined if every plugin allows the request. */
export function* runValidating(
  plugins: readonly AdmissionPlugin[],
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Waiting<AdmissionRejection | undefined> {
  context.trace?.enter('Validating admission')
  for (const plugin of plugins) {
    const result = plugin.validate?.(attributes, context)
    const verdict = result && 'next' in result ? yield* result : result
    if (!verdict) continue
    if (!plugin.isDispatcher) context.trace?.addAdmission(entryOf(plugin, verdict, validating))
    if (!verdict.ok) return verdict
  }
  return undefined
}

const validating = { phase: 'validating' } as const

function entryOf(
  { name }: AdmissionPlugin,
  { ok }: AdmissionVerdict,
  { phase, before, after }: Pick<AdmissionEntry, 'phase' | 'before' | 'after'>,
): AdmissionEntry {
  return { phase, type: 'plugin', name, outcome: ok ? 'allowed' : 'denied', before, after }
}
