// CEL's static types: cel-go's `types.Type`.

export interface CelType {
  /** The name that error messages use: `int`, `list`, `net.IP`, `kubernetes.AdmissionRequest`. */
  readonly name: string
  readonly params: readonly CelType[]
  /**
   * Returns a field's type, or undefined for an unknown field. Undefined unless this is a struct.
   */
  readonly field?: (name: string) => CelType | undefined
  /** The largest size that the schema allows a value, for cost estimates. Undefined means 0. */
  readonly maxSize?: number
}

export const simpleType = (name: string): CelType => ({ name, params: [] })

export const BOOL = simpleType('bool')
export const INT = simpleType('int')
export const STRING = simpleType('string')
export const NULL = simpleType('null')
export const TIMESTAMP = simpleType('timestamp')
export const DYN = simpleType('dyn')
/** The type of an expression that has a compile error. It is assignable to every type. */
export const ERROR = simpleType('!error!')

export const listOf = (item: CelType): CelType => ({ name: 'list', params: [item] })
export const mapOf = (key: CelType, value: CelType): CelType => ({
  name: 'map',
  params: [key, value],
})
export const optionalOf = (value: CelType): CelType => ({ name: 'optional_type', params: [value] })

export function structOf(name: string, fields: { readonly [name: string]: CelType }): CelType {
  return {
    name,
    params: [],
    field: (key) => (Object.hasOwn(fields, key) ? fields[key] : undefined),
  }
}

/** Whether a type is a parameter of an overload, such as `T`, or a variable of the checker. */
export const isTypeVariable = ({ name }: CelType): boolean =>
  name.length === 1 || name.startsWith('_var')

export const isDynOrError = ({ name }: CelType): boolean => name === DYN.name || name === ERROR.name

/** The type inside an optional type. Undefined for other types. */
export const unwrapOptional = (type: CelType): CelType | undefined =>
  type.name === 'optional_type' ? type.params[0] : undefined

export function isSameType(a: CelType, b: CelType): boolean {
  if (a === b) return true
  if (a.name !== b.name || a.params.length !== b.params.length) return false
  return a.params.every((param, i) => isSameType(param, b.params[i]!))
}

/** Formats a type like cel-go's `FormatCELType`: `map(string, list(int))`. */
export function formatType({ name, params }: CelType): string {
  return params.length === 0 ? name : `${name}(${params.map(formatType).join(', ')})`
}
