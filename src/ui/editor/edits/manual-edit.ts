// The advice and the lines to copy, for a change that can't be written into a manifest.

import type { KubeObject } from '#engine/api/object'
import type { FieldEdit, PlanPath } from '#manifest/additions/addition'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import type { ManualEdit } from '../../session/owners/features'

const ADVICE = {
  missing:
    'No open tab has a plain, valid manifest for this. Make the change in its chart, overlay or file:',
  shared: 'The manifest shares this part through a YAML anchor. Make the change yourself:',
  changed: 'The tab has changed meanwhile. Try again, or make the change yourself:',
}

export type ManualReason = keyof typeof ADVICE | { readonly advice: string }

interface Change {
  /** The ID of the object that has the fields. */
  readonly id: string
  readonly fields: readonly FieldEdit[]
  readonly objects?: readonly KubeObject[] | undefined
}

/** Lists each field with its new value, which is null for one to remove, and each new object. */
export async function manualEdit(
  client: ManifestClient,
  reason: ManualReason,
  changes: readonly Change[],
): Promise<ManualEdit> {
  const values = changes.flatMap(({ id, fields, objects = [] }) => {
    const byPath = fields.map(({ path, value }) => [pathText(path), value ?? null])
    return [...(fields.length > 0 ? [{ [id]: Object.fromEntries(byPath) }] : []), ...objects]
  })
  const advice =
    typeof reason === 'string' ? ADVICE[reason] : `${reason.advice} Or make the change yourself:`
  return { advice, text: (await client.toYaml(values)).join('---\n') }
}

function pathText(path: PlanPath): string {
  return path.join('.').replace(/\.(\d+)/g, '[$1]')
}
