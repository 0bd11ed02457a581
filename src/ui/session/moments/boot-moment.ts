import type { Moment } from '../../../lab/moment'
import type { ClusterSpec } from '../../../lab/spec'

/**
 * Returns the moment that `src/tools/boot-moment-plugin.ts` embedded in the HTML. Undefined if it
 * is for another spec, and in the dev server.
 */
export function bootMomentFor(spec: ClusterSpec): Moment | undefined {
  const json = document.getElementById('boot-moment')?.textContent
  const moment = json ? (JSON.parse(json) as Moment) : undefined
  return JSON.stringify(moment?.spec) === JSON.stringify(spec) ? moment : undefined
}
