// How much CPU the software of well-known images uses. The figures are typical, not measured.
import { products, splitWords } from '../../../lab/calls/products'
import { type Micros, micros } from '../../../sim/time'

export interface CpuProfile {
  /** The millicores that the image's server uses while it has no requests. */
  readonly idleMillis: number
  /** The CPU time that it needs for one request. */
  readonly requestTime: Micros
}

const profile = (idleMillis: number, requestTime: Micros): CpuProfile => ({
  idleMillis,
  requestTime,
})

const byName: ReadonlyMap<string, CpuProfile> = new Map(
  products.flatMap(({ names: all, cpu }) => {
    if (!cpu) return []
    const [idleMillis, requestMicros, names = all] = cpu
    return splitWords(names).map((name) => [name, profile(idleMillis, micros(requestMicros))])
  }),
)
const defaultProfile: CpuProfile = profile(0, micros(500))

/** Matches a command that keeps a container alive without starting the image's server. */
const waitCommand = /^(\S*sh -c )?(\S*\/)?(sleep|tail)\b|^\S*sh$/

export function cpuProfileOf(repository: string, argv: readonly string[]): CpuProfile {
  const found = byName.get(repository.slice(repository.lastIndexOf('/') + 1))
  if (!found || (found.idleMillis > 0 && waitCommand.test(argv.join(' ')))) return defaultProfile
  return found
}
