import type { Moment } from '../../../lab/moment'
import type { ClusterSpec } from '../../../lab/spec'

/** A new cluster at the end of its boot. It has either all objects of a kind, or none. */
export type BootMoment = Pick<Moment, 'spec' | 'state' | 'objects'>

/**
 * Returns the moment that `src/tools/boot-moment-plugin.ts` embedded in the HTML. Undefined if it
 * is for another spec, and in the dev server.
 */
export function bootMomentFor(spec: ClusterSpec): BootMoment | undefined {
  const json = document.getElementById('boot-moment')?.textContent
  const moment = json ? (JSON.parse(json) as BootMoment) : undefined
  return JSON.stringify(moment?.spec) === JSON.stringify(spec) ? moment : undefined
}
