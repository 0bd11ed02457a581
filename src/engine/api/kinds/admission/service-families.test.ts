import { describe, expect, it } from 'vitest'
import type { ServiceSpec } from '../../generated/core-v1'
import { type FieldError, fieldErrorText } from '../../machinery/field'
import type { Family } from '../../networking/address-range'
import { withIPFamilies } from './service-families'

const single: readonly Family[] = ['IPv4']
const dual: readonly Family[] = ['IPv4', 'IPv6']
const selector = { app: 'web' }

/**
 * Returns the `ipFamilyPolicy` and `ipFamilies` that a Service ends up with, as one string, or the
 * validation errors.
 */
function familiesFor(
  spec: Partial<ServiceSpec>,
  configured: readonly Family[],
  old?: Partial<ServiceSpec>,
): string {
  const base = { type: 'ClusterIP', selector }
  const errors: FieldError[] = []
  const before = old && { ...base, ...old }
  const found = withIPFamilies({ ...base, ...spec }, before, configured, errors)
  if (errors.length > 0) return errors.map(fieldErrorText).join('; ')
  return [found.ipFamilyPolicy, ...(found.ipFamilies ?? [])].join(' ')
}

const v4 = '10.96.0.9'
const v6 = 'fd00:10:96::9'

describe('a new Service', () => {
  it.each<[string, Partial<ServiceSpec>, readonly Family[], string]>([
    ['without family fields', {}, dual, 'SingleStack IPv4'],
    ['in an IPv6 cluster', {}, ['IPv6'], 'SingleStack IPv6'],
    [
      'with PreferDualStack',
      { ipFamilyPolicy: 'PreferDualStack' },
      dual,
      'PreferDualStack IPv4 IPv6',
    ],
    [
      'with PreferDualStack in a single-stack cluster',
      { ipFamilyPolicy: 'PreferDualStack' },
      single,
      'PreferDualStack IPv4',
    ],
    [
      'whose first family is IPv6',
      { ipFamilyPolicy: 'RequireDualStack', ipFamilies: ['IPv6'] },
      dual,
      'RequireDualStack IPv6 IPv4',
    ],
    ['with an IPv6 cluster IP', { clusterIP: v6, clusterIPs: [v6] }, dual, 'SingleStack IPv6'],
    ['that is headless', { clusterIP: 'None', clusterIPs: ['None'] }, dual, 'SingleStack IPv4'],
    [
      'that is headless and has no selector',
      { clusterIP: 'None', clusterIPs: ['None'], selector: {} },
      single,
      'RequireDualStack IPv4 IPv6',
    ],
  ])('%s', (_, spec, configured, expected) => {
    expect(familiesFor(spec, configured)).toBe(expected)
  })

  it.each<[Partial<ServiceSpec>, readonly Family[], string]>([
    [
      { ipFamilyPolicy: 'RequireDualStack' },
      single,
      'spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this cluster is not configured for dual-stack services',
    ],
    [
      { ipFamilies: ['IPv6'] },
      single,
      'spec.ipFamilies[0]: Invalid value: "IPv6": not configured on this cluster',
    ],
    [
      { clusterIP: v6, clusterIPs: [v6] },
      single,
      `spec.clusterIPs[0]: Invalid value: ["${v6}"]: IPv6 is not configured on this cluster`,
    ],
    [
      { ipFamilies: ['IPv4', 'IPv6'] },
      dual,
      `spec.ipFamilyPolicy: Invalid value: "SingleStack": must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families are specified`,
    ],
  ])('is rejected with %j', (spec, configured, expected) => {
    expect(familiesFor(spec, configured)).toBe(expected)
  })
})

describe('a Service update', () => {
  const dualStackSpec = {
    ipFamilyPolicy: 'PreferDualStack',
    ipFamilies: dual,
    clusterIP: v4,
    clusterIPs: [v4, v6],
  }
  const singleStackSpec = {
    ipFamilyPolicy: 'SingleStack',
    ipFamilies: single,
    clusterIP: v4,
    clusterIPs: [v4],
  }

  it('to SingleStack keeps the primary family', () => {
    const update = { ...dualStackSpec, ipFamilyPolicy: 'SingleStack' }
    expect(familiesFor(update, dual, dualStackSpec)).toBe('SingleStack IPv4')
  })

  it('to PreferDualStack adds the second family', () => {
    const update = { ...singleStackSpec, ipFamilyPolicy: 'PreferDualStack' }
    expect(familiesFor(update, dual, singleStackSpec)).toBe('PreferDualStack IPv4 IPv6')
  })

  it('of other fields does not upgrade a PreferDualStack Service that has one family', () => {
    const preferring = { ...singleStackSpec, ipFamilyPolicy: 'PreferDualStack' }
    expect(familiesFor(preferring, dual, preferring)).toBe('PreferDualStack IPv4')
  })

  it('that drops the secondary cluster IP must set SingleStack', () => {
    const update = { ...dualStackSpec, clusterIPs: [v4] }
    expect(familiesFor(update, dual, dualStackSpec)).toBe(
      `spec.ipFamilyPolicy: Invalid value: "PreferDualStack": must be 'SingleStack' to release the secondary cluster IP`,
    )
  })
})
