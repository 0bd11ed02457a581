import { withPort } from '../../api/networking/address-range'
import { shortName } from '../../lab/traffic/hop-text'
import { resolvePlaceholder } from '../../userland/net/placeholder-sites'
import type { ParsedUrl } from '../../userland/net/url'
import type { IngressHostResolver } from '../traffic/ingress-hosts'

/**
 * Suggests the command that reaches the host of an Ingress or a Gateway, to which no DNS record leads.
 * Undefined if neither declares the host.
 */
export function hostAdvice(
  url: ParsedUrl,
  program: 'curl' | 'wget',
  hosts: IngressHostResolver,
): string | undefined {
  const { scheme, host, port, path } = url
  const { gate, address } = hosts.find(host) ?? {}
  if (gate === undefined) return undefined
  const problem = describeProblem(host, program)
  if (address === undefined) return `${problem}, and ${shortName(gate)} has no address.`
  const served = hosts.portFor({ gate, address }, url)
  const target = withPort(address, served)
  const advice = `${problem}. To reach ${shortName(gate)},`
  if (program === 'wget')
    return `${advice} run wget --header 'Host: ${host}' '${scheme}://${target}${path}'`
  return served === port
    ? `${advice} add --resolve ${host}:${port}:${address}`
    : `${advice} add --connect-to ${host}:${port}:${target}`
}

function describeProblem(host: string, program: 'curl' | 'wget'): string {
  if (program === 'curl' && host.endsWith('.localhost')) return `${host} is this computer`
  return resolvePlaceholder(host)
    ? `The DNS record of ${host} leads to another site`
    : `${host} has no DNS record`
}
