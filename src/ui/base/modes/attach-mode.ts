import { attachMetaName, attachTokenParameter } from '#engine/lab/host/attachment'
import { hasQueryFlag } from '../sharing/trim-link'

/** The query parameter with which the page of `kubarium attach` starts the simulator instead. */
export const simulatorParameter = 'simulator'

/** The start of the URL fragment of the link that `kubarium attach` prints. */
export const attachFragmentPrefix = `#${attachTokenParameter}=`

export function isServedByAttach(): boolean {
  return document.querySelector(`meta[name="${attachMetaName}"]`) !== null
}

/**
 * Whether the URL is meant to show a real cluster. A link with a token is, on any server, so that the
 * user never takes a simulator for the cluster.
 */
export function isAttachUrl(): boolean {
  if (typeof document === 'undefined') return false
  if (location.hash.startsWith(attachFragmentPrefix)) return true
  return isServedByAttach() && !hasQueryFlag(location.search, simulatorParameter)
}
