// Field checks shared by all kinds, mostly from apimachinery's `validation` packages. Each check
// appends to `errors`.
import type { LabelSelector, LabelSelectorRequirement } from '../generated/meta-v1'
import {
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  type Path,
  required,
} from '../machinery/field'
import {
  isDNS1123Label,
  isDNS1123Subdomain,
  isInRange,
  isQualifiedName,
  isValidLabelValue,
  isValidPortName,
  isValidPortNum,
} from '../machinery/names'
import { isValidCIDR, isValidIP } from '../networking/ip-addresses'

/**
 * Returns the error messages for an object name, like upstream's `ValidateNameFunc`. `prefix` is
 * true for a `generateName`, which will get a suffix.
 */
export type NameRule = (name: string, prefix: boolean) => readonly string[]

/** Masks the trailing dash of a `generateName` prefix, which is valid because a suffix follows. */
function maskTrailingDash(name: string): string {
  return name.length > 1 && name.endsWith('-') ? `${name.slice(0, -2)}a` : name
}

/** The name rule of most kinds: an RFC 1123 subdomain. */
export const nameIsDNSSubdomain: NameRule = (name, prefix) =>
  isDNS1123Subdomain(prefix ? maskTrailingDash(name) : name)

/** The name rule of Namespaces, Services and StatefulSets: an RFC 1123 label. */
export const nameIsDNSLabel: NameRule = (name, prefix) =>
  isDNS1123Label(prefix ? maskTrailingDash(name) : name)

/** The name rule of RBAC objects: any valid URL path segment. */
export const nameIsPathSegment: NameRule = (name, prefix) => {
  const messages: string[] = []
  if (!prefix) {
    if (name === '.') return ["may not be '.'"]
    if (name === '..') return ["may not be '..'"]
  }
  for (const part of ['/', '%']) if (name.includes(part)) messages.push(`may not contain '${part}'`)
  return messages
}

/** Appends one `Invalid value` error per message. */
export function reportInvalid(
  messages: readonly string[],
  value: unknown,
  path: Path,
  errors: FieldError[],
): void {
  for (const message of messages) errors.push(invalid(path, value, message))
}

export function checkDNSLabel(value: string, path: Path, errors: FieldError[]): void {
  reportInvalid(isDNS1123Label(value), value, path, errors)
}

export function checkDNSSubdomain(value: string, path: Path, errors: FieldError[]): void {
  reportInvalid(isDNS1123Subdomain(value), value, path, errors)
}

/** Checks a name with an optional prefix, such as a label's key. */
export function checkQualifiedName(value: string, path: Path, errors: FieldError[]): void {
  reportInvalid(isQualifiedName(value), value, path, errors)
}

/** Checks the keys and values of a label map (`ValidateLabels`). */
export function checkLabels(
  labels: Readonly<Record<string, string>> | undefined,
  path: Path,
  errors: FieldError[],
): void {
  if (!labels) return
  for (const key of Object.keys(labels)) {
    checkQualifiedName(key, path, errors)
    const value = labels[key]!
    if (value !== '') reportInvalid(isValidLabelValue(value), value, path, errors)
  }
}

/** Checks that an operator is `In`, `NotIn`, `Exists` or `DoesNotExist`, and fits its values. */
export function checkSetOperator(
  { operator = '', values = [] }: Partial<LabelSelectorRequirement>,
  path: Path,
  errors: FieldError[],
): void {
  if (operator === 'In' || operator === 'NotIn') {
    const detail = "must be specified when `operator` is 'In' or 'NotIn'"
    if (values.length === 0) errors.push(required(path.child('values'), detail))
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    const detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
    if (values.length > 0) errors.push(forbidden(path.child('values'), detail))
  } else errors.push(invalid(path.child('operator'), operator, 'not a valid selector operator'))
}

/** Checks a label selector (`ValidateLabelSelector`). An undefined selector is valid. */
export function checkLabelSelector(
  selector: LabelSelector | undefined,
  path: Path,
  errors: FieldError[],
): void {
  if (!selector) return
  checkLabels(selector.matchLabels, path.child('matchLabels'), errors)
  selector.matchExpressions?.forEach((item, i) => {
    const at = path.child('matchExpressions').index(i)
    checkSetOperator(item, at, errors)
    checkQualifiedName(item.key ?? '', at.child('key'), errors)
    item.values?.forEach((value, j) => {
      reportInvalid(isValidLabelValue(value), value, at.child('values').index(j), errors)
    })
  })
}

/** Checks an IP address and returns whether it is valid. */
export function checkIP(value: string, path: Path, errors: FieldError[]): boolean {
  const messages = isValidIP(value)
  reportInvalid(messages, value, path, errors)
  return messages.length === 0
}

export function checkCIDR(value: string, path: Path, errors: FieldError[]): void {
  reportInvalid(isValidCIDR(value), value, path, errors)
}

/** Checks that a value is in `allowed`. An unset or empty value is a `Required value` error. */
export function checkOneOf(
  value: string | undefined,
  allowed: readonly string[],
  path: Path,
  errors: FieldError[],
): void {
  if (value !== undefined && allowed.includes(value)) return
  errors.push(value ? notSupported(path, value, allowed) : required(path))
}

/** Checks that a value is in `allowed`. An unset value is valid. */
export function checkOptionalOneOf(
  value: string | undefined,
  allowed: readonly string[],
  path: Path,
  errors: FieldError[],
): void {
  if (value !== undefined && !allowed.includes(value)) {
    errors.push(notSupported(path, value, allowed))
  }
}

/** Checks that the number at `path.field` is not negative. An unset value is valid. */
export function checkNonNegative(
  value: number | undefined,
  path: Path,
  field: string,
  errors: FieldError[],
): void {
  if (value === undefined || value >= 0) return
  errors.push(invalid(path.child(field), value, 'must be greater than or equal to 0'))
}

export function checkRange(
  value: number,
  min: number,
  max: number,
  path: Path,
  errors: FieldError[],
): void {
  reportInvalid(isInRange(value, min, max), value, path, errors)
}

/** Checks that a port is between 1 and 65535. An unset port counts as 0, which is invalid. */
export function checkPort(port: number | undefined, path: Path, errors: FieldError[]): void {
  const value = port ?? 0
  if (value < 1 || value > 65535) reportInvalid(isValidPortNum(value), value, path, errors)
}

/** Checks a port that is either a number or an IANA service name. */
export function checkPortNumberOrName(
  port: number | string | undefined,
  path: Path,
  errors: FieldError[],
): void {
  if (typeof port === 'string') reportInvalid(isValidPortName(port), port, path, errors)
  else checkPort(port, path, errors)
}

/** Checks that a file mode is between 0 and 0777. An unset mode is valid. */
export function checkFileMode(mode: number | undefined, path: Path, errors: FieldError[]): void {
  if (mode === undefined || (mode >= 0 && mode <= 0o777)) return
  const detail = 'must be a number between 0 and 0777 (octal), both inclusive'
  errors.push(invalid(path, mode, detail))
}

/** Whether a quantity is below zero. The quantity must already have passed decoding. */
export function isNegativeQuantity(value: string | number): boolean {
  return typeof value === 'number' ? value < 0 : value.startsWith('-') && /[1-9]/.test(value)
}

/** Whether a quantity is above zero. The quantity must already have passed decoding. */
export function isPositiveQuantity(value: string | number): boolean {
  if (typeof value === 'number') return value > 0
  return !value.startsWith('-') && /[1-9]/.test(value)
}

/** The error detail for an update that changes an immutable field. */
export const FIELD_IMMUTABLE = 'field is immutable'
