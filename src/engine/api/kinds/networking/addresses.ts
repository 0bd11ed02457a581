import type { IPAddress, ServiceCIDR } from '../../generated/networking-v1'
import { type FieldError, invalid, Path, required } from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import { canonicalCIDR, canonicalIP, isValidCIDR, isValidIP } from '../../networking/ip-addresses'
import {
  checkDNSSubdomain,
  FIELD_IMMUTABLE,
  type NameRule,
  nameIsPathSegment,
  reportInvalid,
} from '../checks'
import { type KindStrategy, strategyOf } from '../strategy'

const PARENT = Path.of('spec', 'parentRef')
const CIDRS = Path.of('spec', 'cidrs')

/** The name rule of IPAddress objects: an IP address in canonical form. */
const nameIsIP: NameRule = (name) => {
  const messages = isValidIP(name)
  if (messages.length > 0 || canonicalIP(name) === name) return messages
  return [`must be in canonical form ("${canonicalIP(name)}")`]
}

/** The IPAddress strategy (`pkg/registry/networking/ipaddress`), with `ValidateIPAddress`. */
export const ipAddressStrategy: KindStrategy<IPAddress> = strategyOf<IPAddress>({
  namespaced: false,
  nameRule: nameIsIP,
  validate({ spec }, errors) {
    const parent = spec?.parentRef
    if (!parent) {
      errors.push(required(PARENT))
      return
    }
    if (parent.group) checkDNSSubdomain(parent.group, PARENT.child('group'), errors)
    for (const field of ['resource', 'name'] as const) {
      if (!parent[field]) errors.push(required(PARENT.child(field)))
      else checkSegment(parent[field], PARENT.child(field), errors)
    }
    if (parent.namespace) checkSegment(parent.namespace, PARENT.child('namespace'), errors)
  },
  validateUpdate(next, old, errors) {
    const parent = next.spec?.parentRef
    if (semanticEqual(parent, old.spec?.parentRef)) return
    errors.push(invalid(PARENT, parent ?? null, FIELD_IMMUTABLE))
  },
})

function checkSegment(value: string, path: Path, errors: FieldError[]): void {
  reportInvalid(nameIsPathSegment(value, false), value, path, errors)
}

/** The ServiceCIDR strategy (`pkg/registry/networking/servicecidr`), with `ValidateServiceCIDR`. */
export const serviceCidrStrategy: KindStrategy<ServiceCIDR> = strategyOf<ServiceCIDR>({
  namespaced: false,
  hasStatus: true,
  validate: ({ spec }, errors) => checkCidrs(spec?.cidrs ?? [], errors),
  validateUpdate(next, old, errors) {
    const [after, before] = [next.spec?.cidrs ?? [], old.spec?.cidrs ?? []]
    const becomesDual = before.length === 1 && after.length === 2
    if (after.length !== before.length && !becomesDual) {
      errors.push(invalid(CIDRS, after, FIELD_IMMUTABLE))
      return
    }
    before.forEach((cidr, i) => {
      if (after[i] !== cidr) errors.push(invalid(CIDRS.index(i), after[i], FIELD_IMMUTABLE))
    })
    if (becomesDual) checkCidrs(after, errors)
  },
})

function checkCidrs(cidrs: readonly string[], errors: FieldError[]): void {
  if (cidrs.length === 0) {
    errors.push(required(CIDRS, 'at least one CIDR required'))
    return
  }
  if (cidrs.length > 2) {
    errors.push(invalid(CIDRS, { cidrs }, 'may only hold up to 2 values'))
    return
  }
  cidrs.forEach((cidr, i) => {
    const messages = isValidCIDR(cidr)
    const canonical = canonicalCIDR(cidr)
    reportInvalid(messages, cidr, CIDRS.index(i), errors)
    if (messages.length > 0 || canonical === cidr) return
    errors.push(invalid(CIDRS.index(i), cidr, `must be in canonical form ("${canonical}")`))
  })
  const families = cidrs.map((cidr) => cidr.includes(':'))
  if (families.length === 2 && families[0] === families[1]) {
    const example = 'i.e 192.168.0.0/24 and 2001:db8::/64'
    const detail = `may specify no more than one IP for each IP family, ${example}`
    errors.push(invalid(CIDRS, cidrs, detail))
  }
}
