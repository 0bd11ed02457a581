import type { Path } from '../../machinery/field'
import { canonicalCIDR, canonicalIP, isValidCIDR, isValidIP } from '../../networking/ip-addresses'

/** Warns about a valid IPv6 address that is not in RFC 5952 canonical form (`GetWarningsForIP`). */
export function warnOfIP(value: string, path: Path, warnings: string[]): void {
  if (!value.includes(':') || isValidIP(value).length > 0) return
  const canonical = canonicalIP(value)
  if (canonical === value) return
  const form = `should be in RFC 5952 canonical format ("${canonical}")`
  warnings.push(`${path}: IPv6 address "${value}" ${form}`)
}

/** Warns about a valid IPv6 CIDR that is not in RFC 5952 canonical form (`GetWarningsForCIDR`). */
export function warnOfCIDR(value: string, path: Path, warnings: string[]): void {
  if (!value.includes(':') || isValidCIDR(value).length > 0) return
  const canonical = canonicalCIDR(value)
  if (canonical === value) return
  const form = `should be in RFC 5952 canonical format ("${canonical}")`
  warnings.push(`${path}: IPv6 CIDR value "${value}" ${form}`)
}
