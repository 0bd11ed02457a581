/*
 * Validation of names and ports: apimachinery's `util/validation`. As in Go, each
 * validator returns a list of error messages, which is empty if the value is valid.
 */

export type Messages = readonly string[]

export const NO_ERRORS: Messages = []

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?'
const SUBDOMAIN = `${LABEL}(\\.${LABEL})*`
const LABEL_1035 = '[a-z]([-a-z0-9]*[a-z0-9])?'
const WILDCARD = `\\*\\.${SUBDOMAIN}`
const QUALIFIED = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'
const LABEL_VALUE = `(${QUALIFIED})?`
const CONFIG_KEY = '[-._a-zA-Z0-9]+'
const HTTP_HEADER = '[-A-Za-z0-9]+'
const PERCENT = '[0-9]+%'

const LABEL_PATTERN = anchored(LABEL)
const SUBDOMAIN_PATTERN = anchored(SUBDOMAIN)
const LABEL_1035_PATTERN = anchored(LABEL_1035)
const WILDCARD_PATTERN = anchored(WILDCARD)
const QUALIFIED_PATTERN = anchored(QUALIFIED)
const LABEL_VALUE_PATTERN = anchored(LABEL_VALUE)
const CONFIG_KEY_PATTERN = anchored(CONFIG_KEY)
const HTTP_HEADER_PATTERN = anchored(HTTP_HEADER)
const PERCENT_PATTERN = anchored(PERCENT)

function anchored(pattern: string): RegExp {
  return new RegExp(`^${pattern}$`)
}

const SUBDOMAIN_MESSAGE = regexMessage(
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', " +
    'and must start and end with an alphanumeric character',
  SUBDOMAIN,
  ['example.com'],
)
const LABEL_MESSAGE = regexMessage(
  "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', " +
    'and must start and end with an alphanumeric character',
  LABEL,
  ['my-name', '123-abc'],
)
const LABEL_1035_MESSAGE = regexMessage(
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', " +
    'start with an alphabetic character, and end with an alphanumeric character',
  LABEL_1035,
  ['my-name', 'abc-123'],
)
const QUALIFIED_MESSAGE = regexMessage(
  "must consist of alphanumeric characters, '-', '_' or '.', " +
    'and must start and end with an alphanumeric character',
  QUALIFIED,
  ['MyName', 'my.name', '123-abc'],
)
const LABEL_VALUE_MESSAGE = regexMessage(
  "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', " +
    'and must start and end with an alphanumeric character',
  LABEL_VALUE,
  ['MyValue', 'my_value', '12345'],
)

/**
 * The error message for a value that does not match a pattern: `<message> (e.g. 'a', or 'b', regex
 * used for validation is '<pattern>')`.
 */
export function regexMessage(message: string, pattern: string, examples: Messages): string {
  const regex = `regex used for validation is '${pattern}')`
  if (examples.length === 0) return `${message} (${regex}`
  return `${message} (e.g. ${examples.map((example) => `'${example}', `).join(' or ')}${regex}`
}

/**
 * The error message for a value that is too long: `must be no more than 63 characters`. Label keys
 * and values use the unit `bytes`.
 */
export function maxLengthMessage(max: number, unit: 'characters' | 'bytes' = 'characters'): string {
  return `must be no more than ${max} ${unit}`
}

/** The length of a string in UTF-8 bytes, like Go's `len`. */
export function byteLength(text: string): number {
  let bytes = text.length
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code < 0x80) continue
    bytes += code >= 0x800 && (code < 0xd800 || code > 0xdfff) ? 2 : 1
  }
  return bytes
}

/**
 * Validates a string's length and format. `pattern` must match only ASCII, so that the length of a
 * match equals its length in bytes.
 */
function validateFormat(text: string, max: number, pattern: RegExp, message: string): Messages {
  const matches = pattern.test(text)
  if (matches && text.length <= max) return NO_ERRORS
  const tooLong = byteLength(text) > max
  return [...(tooLong ? [maxLengthMessage(max)] : []), ...(matches ? [] : [message])]
}

/**
 * Validates an RFC 1123 label of at most 63 characters, as used for the names of containers,
 * volumes and namespaces.
 */
export function isDNS1123Label(text: string): Messages {
  return validateFormat(text, 63, LABEL_PATTERN, LABEL_MESSAGE)
}

/**
 * Validates an RFC 1123 subdomain of at most 253 characters, as used for the names of most objects.
 */
export function isDNS1123Subdomain(text: string): Messages {
  return validateFormat(text, 253, SUBDOMAIN_PATTERN, SUBDOMAIN_MESSAGE)
}

/**
 * Validates an RFC 1035 label, which starts with a letter. Service names have this form without the
 * feature gate `RelaxedServiceNameValidation`.
 */
export function isDNS1035Label(text: string): Messages {
  return validateFormat(text, 63, LABEL_1035_PATTERN, LABEL_1035_MESSAGE)
}

/** Validates a wildcard subdomain, such as `*.example.com`. */
export function isWildcardDNS1123Subdomain(text: string): Messages {
  const message =
    "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, " +
    "which must consist of lower case alphanumeric characters, '-' or '.' " +
    'and end with an alphanumeric character'
  return validateFormat(
    text,
    253,
    WILDCARD_PATTERN,
    regexMessage(message, WILDCARD, ['*.example.com']),
  )
}

/** Validates the key of a label, annotation, taint or node selector, such as `example.com/name`. */
export function isQualifiedName(text: string): Messages {
  const slash = text.indexOf('/')
  const messages: string[] = []
  let name = text
  if (slash >= 0) {
    const prefix = text.slice(0, slash)
    name = text.slice(slash + 1)
    if (name.includes('/')) {
      return [
        `a valid label key ${QUALIFIED_MESSAGE} with an optional DNS subdomain prefix and '/' ` +
          "(e.g. 'example.com/MyName')",
      ]
    }
    if (prefix === '') messages.push('prefix part must be non-empty')
    else {
      if (byteLength(prefix) > 253) messages.push(`prefix part ${maxLengthMessage(253, 'bytes')}`)
      if (!SUBDOMAIN_PATTERN.test(prefix)) messages.push(`prefix part ${SUBDOMAIN_MESSAGE}`)
    }
  }
  if (name === '') messages.push('name part must be non-empty')
  else if (byteLength(name) > 63) messages.push(`name part ${maxLengthMessage(63, 'bytes')}`)
  if (!QUALIFIED_PATTERN.test(name)) messages.push(`name part ${QUALIFIED_MESSAGE}`)
  return messages.length === 0 ? NO_ERRORS : messages
}

/** Validates a label value. The empty string is valid. */
export function isValidLabelValue(text: string): Messages {
  const matches = LABEL_VALUE_PATTERN.test(text)
  if (matches && text.length <= 63) return NO_ERRORS
  const tooLong = byteLength(text) > 63
  return [
    ...(tooLong ? [maxLengthMessage(63, 'bytes')] : []),
    ...(matches ? [] : [LABEL_VALUE_MESSAGE]),
  ]
}

/** Validates a port number, which must be between 1 and 65535. */
export function isValidPortNum(port: number): Messages {
  return isInRange(port, 1, 65_535)
}

export function isInRange(value: number, min: number, max: number): Messages {
  return value >= min && value <= max ? NO_ERRORS : [`must be between ${min} and ${max}, inclusive`]
}

/**
 * Validates a port name as an IANA service name: at most 15 characters, at least one letter, and no
 * consecutive hyphens.
 */
export function isValidPortName(text: string): Messages {
  const messages: string[] = []
  if (byteLength(text) > 15) messages.push(maxLengthMessage(15))
  if (!/^[-a-z0-9]+$/.test(text)) {
    messages.push('must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)')
  }
  if (!/[a-z]/.test(text)) messages.push('must contain at least one letter (a-z)')
  if (text.includes('--')) messages.push('must not contain consecutive hyphens')
  if (text.startsWith('-') || text.endsWith('-')) {
    messages.push('must not begin or end with a hyphen')
  }
  return messages
}

export function isValidPercent(text: string): Messages {
  if (PERCENT_PATTERN.test(text)) return NO_ERRORS
  return [
    regexMessage(
      "a valid percent string must be a numeric string followed by an ending '%'",
      PERCENT,
      ['1%', '93%'],
    ),
  ]
}

export function isHTTPHeaderName(text: string): Messages {
  if (HTTP_HEADER_PATTERN.test(text)) return NO_ERRORS
  return [
    regexMessage(
      "a valid HTTP header must consist of alphanumeric characters or '-'",
      HTTP_HEADER,
      ['X-Header-Name'],
    ),
  ]
}

/** Validates the name of an environment variable: any printable ASCII characters except `=`. */
export function isRelaxedEnvVarName(text: string): Messages {
  if (text === '') return ['environment variable name must be non-empty']
  if (/^[ -<>-~]+$/.test(text)) return NO_ERRORS
  return [
    'a valid environment variable name must consist only of printable ASCII characters ' +
      "other than '='",
  ]
}

/** Validates a key of a ConfigMap or Secret. */
export function isConfigMapKey(text: string): Messages {
  const messages = validateFormat(
    text,
    253,
    CONFIG_KEY_PATTERN,
    regexMessage(
      "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
      CONFIG_KEY,
      ['key.name', 'KEY_NAME', 'key-name'],
    ),
  )
  const dots = dotPrefixMessages(text)
  return dots.length === 0 ? messages : [...messages, ...dots]
}

function dotPrefixMessages(text: string): Messages {
  if (text === '.') return ["must not be '.'"]
  if (text === '..') return ["must not be '..'"]
  return text.startsWith('..') ? ["must not start with '..'"] : NO_ERRORS
}
