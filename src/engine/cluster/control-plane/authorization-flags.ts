import {
  type AuthorizationMode,
  authorizationModes,
} from '../../control-plane/apiserver/authorization/authorizer'
import { type Gap, refusedGap } from '../../std/gap'
import { goQuote } from '../../std/go-text'
import type { ComponentFlags } from './flags'

/** The modes that need a file, each with its flag and kube-apiserver's error if that is unset. */
const modesWithFile = new Map([
  ['ABAC', ['authorization-policy-file', "ABAC's authorization policy file not passed"]],
  [
    'Webhook',
    ['authorization-webhook-config-file', "Webhook's authorization config file not passed"],
  ],
])

/**
 * Parses `--authorization-mode`, or returns kube-apiserver's error. Without the flag, everything is
 * allowed. Upstream's `BuiltInAuthorizationOptions.Validate`.
 */
export function parseAuthorizationModes(
  flags: ComponentFlags,
): readonly AuthorizationMode[] | string | Gap {
  if (flags.text('authorization-config') !== undefined) {
    return refusedGap(
      'option',
      '--authorization-config',
      "Kubarium doesn't simulate --authorization-config; use --authorization-mode",
    )
  }
  const names = flags.list('authorization-mode')
  const modes: AuthorizationMode[] = []
  for (const name of names) {
    const [flag, error] = modesWithFile.get(name) ?? []
    if (flag && flags.text(flag) === undefined) return `authorization-mode ${error}`
    if (flag)
      return refusedGap(
        'option',
        `--authorization-mode=${name}`,
        `Kubarium doesn't simulate the authorization mode ${name}`,
      )
    const mode = authorizationModes.find((known) => known === name)
    if (!mode) return `authorization-mode ${goQuote(name)} is not a valid mode`
    modes.push(mode)
  }
  if (new Set(modes).size < modes.length) {
    return `authorization-mode [${names.map(goQuote).join(' ')}] has mode specified more than once`
  }
  return modes.length > 0 ? modes : ['AlwaysAllow']
}
