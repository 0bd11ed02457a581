import type { PersistentVolumeClaimSpec, ResourceRequirements } from '../../generated/core-v1'
import type { Path } from '../../machinery/field'
import { mustQuantity } from '../../machinery/quantity'

type Amounts = { readonly [resource: string]: string | number } | undefined

/** Warns about a fractional number of bytes, such as `100m` of memory where `100M` was meant. */
export function warnOfFractions(
  amounts: Amounts,
  resources: readonly string[],
  path: Path,
  warnings: string[],
): void {
  if (!amounts) return
  for (const resource of resources) {
    const amount = amounts[resource]
    // In a canonical quantity, only the suffixes n, u and m can denote a fraction.
    if (amount === undefined || !/[num]$/.test(String(amount))) continue
    if (mustQuantity(amount).exponent10 >= 0) continue
    const problem = `fractional byte value "${amount}" is invalid, must be an integer`
    warnings.push(`${path.key(resource)}: ${problem}`)
  }
}

const byteResources = ['memory', 'ephemeral-storage']

export function warnOfResources(
  { limits, requests }: ResourceRequirements,
  path: Path,
  warnings: string[],
): void {
  for (const resource of byteResources) {
    warnOfFractions(limits, [resource], path.child('limits'), warnings)
    warnOfFractions(requests, [resource], path.child('requests'), warnings)
  }
}

export function warnOfOverhead(overhead: Amounts, path: Path, warnings: string[]): void {
  warnOfFractions(overhead, byteResources, path, warnings)
}

/** Warns about fractional storage sizes in a claim (`GetWarningsForPersistentVolumeClaimSpec`). */
export function warnOfClaimSpec(
  spec: PersistentVolumeClaimSpec | undefined,
  path: Path,
  warnings: string[],
): void {
  const { requests, limits } = spec?.resources ?? {}
  warnOfFractions(requests, ['storage'], path.child('resources', 'requests'), warnings)
  warnOfFractions(limits, ['storage'], path.child('resources', 'limits'), warnings)
}
