import { type PodUse, resourceUseText } from '../../kinds/load/usage'

/** Returns the lines that a pod's usage adds to the tooltip of its cell. */
export function usageTitle(use: PodUse | undefined): string {
  if (!use) return ''
  const throttled = use.isThrottled ? ', throttled' : ''
  return `\n${resourceUseText(use.cpu)}${throttled}\n${resourceUseText(use.memory)}`
}
