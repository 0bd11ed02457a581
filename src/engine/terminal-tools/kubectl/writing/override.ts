import type { KubeObject } from '../../../api/object'
import { parseYaml } from '../../../std/yaml-text'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { patchLocally } from './local-patch'

/** Applies `--overrides` to an object before it is created. kubectl's `Overrider`. */
export function applyOverrides<T extends KubeObject>({ flags }: Call, object: T): T {
  const text = flags.text('overrides')
  if (!text) return object
  const parsed = parseYaml(text)
  if (!parsed.ok) throw new CliFailure(`error decoding overrides: ${parsed.error}`)
  const type = flags.text('override-type') || 'merge'
  if (type === 'merge' || type === 'strategic' || type === 'json') {
    return patchLocally(type, object, parsed.value)
  }
  throw new CliFailure(`invalid override type: ${type}`)
}
