// `format.dns1123Label().validate(name)` and the like: Kubernetes' `library.Format`.
import { invalidBase64Offset } from '../../../std/base64'
import {
  isDNS1035Label,
  isDNS1123Label,
  isDNS1123Subdomain,
  isQualifiedName,
  isValidLabelValue,
} from '../../machinery/names'
import { parseTime } from '../../machinery/time'
import { Boxed, Optional } from '../values'
import { define, type Overload, traversal } from './overload'
import { matchCost } from './regex'
import { parseRequestUri } from './url'

/** Returns what is wrong with a string. */
type Validator = (text: string) => readonly string[]

declare module './overload' {
  interface NativeTypes {
    'kubernetes.NamedFormat': Boxed<Validator>
  }
}

const F = 'kubernetes.NamedFormat'

/** A prefix may end with a dash, because a suffix will follow. */
const prefixOf =
  (validate: Validator): Validator =>
  (text) =>
    validate(text.replace(/.-$/, 'a'))

const unless =
  (isValid: (text: string) => boolean, message: string): Validator =>
  (text) =>
    isValid(text) ? [] : [message]

const UUID = /^[\da-f]{8}(-?[\da-f]{4}){3}-?[\da-f]{12}$/i

const FORMATS = new Map<string, Validator>([
  ['dns1123Label', isDNS1123Label],
  ['dns1123Subdomain', isDNS1123Subdomain],
  ['dns1035Label', isDNS1035Label],
  ['qualifiedName', isQualifiedName],
  ['dns1123LabelPrefix', prefixOf(isDNS1123Label)],
  ['dns1123SubdomainPrefix', prefixOf(isDNS1123Subdomain)],
  ['dns1035LabelPrefix', prefixOf(isDNS1035Label)],
  ['labelValue', isValidLabelValue],
  ['uri', (text) => [parseRequestUri(text)].filter((result) => typeof result === 'string')],
  ['uuid', unless((text) => UUID.test(text), 'does not match the UUID format')],
  ['byte', unless((text) => text !== '' && invalidBase64Offset(text) < 0, 'invalid base64')],
  ['date', unless((text) => parseTime(`${text}T00:00:00Z`) !== undefined, 'invalid date')],
  ['datetime', unless((text) => parseTime(text.toUpperCase()) !== undefined, 'invalid datetime')],
])

/** The pattern lengths that Kubernetes assumes: for its shortest format, and in estimates. */
const patternLength = { actual: 30, estimated: 128 }

export const namedFormats = (): readonly Overload[] => [
  ...[...FORMATS].map(([name, validate]) =>
    define(`format.${name}() ${F}`, () => new Boxed(F, validate)),
  ),
  define(`format.named(string) optional_type<${F}>`, ([name]) =>
    FORMATS.has(name) ? new Optional(new Boxed(F, FORMATS.get(name))) : Optional.none,
  ),
  define(
    `(${F}) validate(string) optional_type<list<string>>`,
    ([format, text]) => {
      const messages = format.value(text)
      return messages.length === 0 ? Optional.none : new Optional(messages)
    },
    {
      cost: (_, size) => matchCost(size, patternLength.actual),
      estimate: (_, text) => (traversal(text.size) * patternLength.estimated) / 4,
    },
  ),
]
