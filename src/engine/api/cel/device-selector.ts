// The CEL environment of device selectors: `k8s.io/dynamic-resource-allocation/cel`.
import type { Device, DeviceAttribute, DeviceSelector } from '../generated/resource-v1'
import { type FieldError, invalid, type Path, required } from '../machinery/field'
import { quantityOf } from './library/quantity'
import { semverOf } from './library/semver'
import { type CelProgram, compile } from './program'
import { BOOL, DYN, formatType, mapOf, STRING, simpleType, structOf } from './types'
import { MapLiteral, typeNameOf, type Value } from './values'

const deviceType = structOf('kubernetes.DRADevice', {
  driver: STRING,
  allowMultipleAllocations: BOOL,
  attributes: mapOf(STRING, mapOf(STRING, DYN)),
  capacity: mapOf(STRING, mapOf(STRING, simpleType('kubernetes.Quantity'))),
})

/** The program of each selector that is still in use, which would be compiled once per device. */
const programCache = new WeakMap<DeviceSelector, CelProgram | string>()

function compileSelector({ cel }: DeviceSelector): CelProgram | string {
  const variables = (name: string) => (name === 'device' ? deviceType : undefined)
  const program = compile(cel?.expression ?? '', variables)
  if (typeof program === 'string' || ['bool', 'dyn'].includes(program.type.name)) return program
  return `must evaluate to bool or the unknown type, not ${formatType(program.type)}`
}

export function deviceSelectorErrors(
  selectors: readonly DeviceSelector[],
  owner: Path,
): FieldError[] {
  return selectors.flatMap(({ cel }, index) => {
    const path = owner.child('selectors').index(index).child('cel')
    if (!cel) return required(path)
    const error = compileSelector({ cel })
    return typeof error === 'string' ? invalid(path.child('expression'), cel.expression, error) : []
  })
}

/** A name without a domain is in the driver's domain. */
const qualify = (driver: string, name: string) => (name.includes('/') ? name : `${driver}/${name}`)

export function attributeOf(driver: string, { attributes = {} }: Device, qualifiedName: string) {
  return Object.entries(attributes).find(([name]) => qualify(driver, name) === qualifiedName)?.[1]
}

/** A device's attributes or capacities by domain. An unknown domain is an empty map. */
class Domains<T> extends MapLiteral {
  constructor(driver: string, entries: Readonly<Record<string, T>>, convert: (entry: T) => Value) {
    super()
    for (const [name, entry] of Object.entries(entries)) {
      const [domain = '', id = ''] = qualify(driver, name).split('/')
      this.set(domain, this.require(domain).set(id, convert(entry)))
    }
  }

  override require(domain: Value): MapLiteral {
    return (this.get(domain) as MapLiteral | undefined) ?? new MapLiteral()
  }
}

function attributeValue({ int, bool, string, version }: DeviceAttribute): Value {
  if (int !== undefined) return BigInt(int)
  return version === undefined ? (bool ?? string ?? null) : semverOf([version])
}

/** Returns whether a selector matches a device, or the allocator's error message. */
export function selectorMatches(
  selector: DeviceSelector,
  driver: string,
  device: Device,
): boolean | string {
  const program = programCache.get(selector) ?? compileSelector(selector)
  programCache.set(selector, program)
  if (typeof program === 'string') return `CEL compile error: ${program}`
  const { attributes = {}, capacity = {}, allowMultipleAllocations = false } = device
  const { value = null, error } = program.evaluate(() =>
    new MapLiteral(deviceType.name)
      .set('driver', driver)
      .set('allowMultipleAllocations', allowMultipleAllocations)
      .set('attributes', new Domains(driver, attributes, attributeValue))
      .set('capacity', new Domains(driver, capacity, (each) => quantityOf(`${each.value}`))),
  )
  if (typeof value === 'boolean') return value
  return `CEL runtime error: ${error ?? `CEL result of type ${typeNameOf(value)} could not be converted to bool`}`
}
