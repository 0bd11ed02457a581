// The functions and type names that every expression may use: Kubernetes' `environment.baseOpts`.
import { type CelType, DYN, listOf, mapOf, optionalOf, simpleType } from '../types'
import { runtimeTypeName } from '../values'
import { authorization } from './authorization'
import { conversions, optionals } from './conversions'
import { lists, sets } from './lists'
import { namedFormats } from './named-formats'
import { networks } from './network'
import { COMPARABLE_TYPES, operators } from './operators'
import type { Overload } from './overload'
import { quantities } from './quantity'
import { regexes } from './regex'
import { semvers } from './semver'
import { strings } from './strings'
import { times } from './time'
import { urls } from './url'

const LIBRARIES = [
  operators,
  conversions,
  optionals,
  times,
  strings,
  regexes,
  lists,
  sets,
  quantities,
  networks,
  urls,
  semvers,
  namedFormats,
  authorization,
]

/** The overloads by function name. Undefined until the first expression is compiled. */
let functions: Map<string, Overload[]> | undefined

/** Undefined if there is no such function. */
export function overloadsOf(name: string): readonly Overload[] | undefined {
  if (!functions) {
    functions = new Map()
    for (const overload of LIBRARIES.flatMap((library) => library())) {
      functions.set(overload.name, [...(functions.get(overload.name) ?? []), overload])
    }
  }
  return functions.get(name)
}

const NAMED_TYPES = [
  ...[...COMPARABLE_TYPES, 'null', 'type', 'net.IP', 'net.CIDR'].map(simpleType),
  listOf(DYN),
  mapOf(DYN, DYN),
  optionalOf(DYN),
]

/** The type of a type's name. */
export const typeOfType = (type: CelType): CelType => ({ name: 'type', params: [type] })

/** The type of an identifier such as `int`. Undefined if it doesn't name a type. */
export function typeNamed(name: string): CelType | undefined {
  const type = NAMED_TYPES.find((candidate) => runtimeTypeName(candidate.name) === name)
  return type && typeOfType(type)
}
