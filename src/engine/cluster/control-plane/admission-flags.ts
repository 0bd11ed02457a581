// The admission flags of kube-apiserver: upstream's `AdmissionOptions`.
import { isKnownPlugin, type PluginOverrides } from '../../api/kinds/admission/all-plugins'
import { defaultTolerationSeconds } from '../../api/kinds/admission/plugins/default-toleration-seconds'
import { goQuote } from '../../std/go-text'
import type { ComponentFlags } from './flags'

/**
 * Returns kube-apiserver's error for a plugin that is unknown, or both enabled and disabled.
 * Undefined if the flags are valid.
 */
export function validateAdmissionFlags(flags: ComponentFlags): string | undefined {
  for (const flag of ['enable-admission-plugins', 'disable-admission-plugins']) {
    const unknown = flags.list(flag).find((name) => !isKnownPlugin(name))
    if (unknown !== undefined) return `${flag} plugin ${goQuote(unknown)} is unknown`
  }
  const { on, off } = switchedPlugins(flags)
  const both = [...new Set(on.filter((name) => off.includes(name)))].sort()
  if (both.length === 0) return undefined
  return `[${both.join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`
}

export function switchedPlugins(flags: ComponentFlags): PluginOverrides {
  return {
    on: flags.list('enable-admission-plugins'),
    off: flags.list('disable-admission-plugins'),
    configured: [
      defaultTolerationSeconds(
        flags.number('default-not-ready-toleration-seconds'),
        flags.number('default-unreachable-toleration-seconds'),
      ),
    ],
  }
}
