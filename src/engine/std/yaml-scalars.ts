import type { ScalarTag, Tags } from 'yaml'

/** YAML tags that Kubernetes does not support, or parses as strings. */
const unsupportedTags = ['binary', 'omap', 'pairs', 'set', 'timestamp']

const INTEGER = /^[-+]?(?:0x[\da-f_]+|0o[0-7_]+|0b[01_]+|\d[\d_]*)$/i
const FLOAT = /^[-+]?(?:\.\d+|\d[\d_]*(?:\.[\d_]*)?)(?:e[-+]?\d+)?$/i
const KEYWORD_OR_NUMBER = /^(?:~|null|y|yes|n|no|true|false|on|off|)$|^[-+]?[.\d]/i

/**
 * The `customTags` option that makes the `yaml` package, in version 1.1 mode, parse plain scalars
 * as sigs.k8s.io/yaml does. `yes` is a boolean, `0644` and `0o644` are octal, and `08` is 8. `e1`,
 * `12:30` and dates are strings.
 */
export function kubernetesScalars(tags: Tags): Tags {
  const result: Tags = []
  for (const tag of tags) {
    const name = typeof tag === 'string' ? tag : tag.tag.slice(tag.tag.lastIndexOf(':') + 1)
    if (unsupportedTags.includes(name)) continue
    const { format, test } = tag as ScalarTag
    if (name !== 'int' && name !== 'float') result.push(tag)
    else if (format !== undefined) continue
    else if (name === 'int') result.push(numberTag(tag as ScalarTag, INTEGER, parseInteger))
    else if (test?.test('.nan')) result.push(tag)
    else result.push(numberTag(tag as ScalarTag, FLOAT, parseDecimal))
  }
  return result
}

/**
 * Builds a YAML tag for numbers that keeps the source notation, such as `0644`, when an unchanged
 * number is serialized again.
 */
function numberTag(tag: ScalarTag, test: RegExp, resolve: (text: string) => number): ScalarTag {
  return {
    ...tag,
    test,
    resolve,
    stringify: (node, ...context) =>
      node.source !== undefined && test.test(node.source) && resolve(node.source) === node.value
        ? node.source
        : (tag.stringify?.(node, ...context) ?? String(node.value)),
  }
}

/** The value of an unquoted scalar, by the same rules. */
export function resolvePlainScalar(text: string): unknown {
  if (!KEYWORD_OR_NUMBER.test(text)) return text
  if (/^(?:~|null|Null|NULL|)$/.test(text)) return null
  if (/^(?:[yY]|[yY]es|YES|[tT]rue|TRUE|[oO]n|ON)$/.test(text)) return true
  if (/^(?:[nN]o?|NO|[fF]alse|FALSE|[oO]ff|OFF)$/.test(text)) return false
  if (INTEGER.test(text)) return parseInteger(text)
  return FLOAT.test(text) && Number.isFinite(parseDecimal(text)) ? parseDecimal(text) : text
}

function parseInteger(text: string): number {
  const plain = text.replace(/_/g, '').toLowerCase()
  const digits = plain.replace(/^[-+]/, '')
  const isOctal = /^0[0-7]+$/.test(digits)
  const value = Number(isOctal ? `0o${digits.slice(1)}` : /^0\d/.test(digits) ? +digits : digits)
  return plain.startsWith('-') ? -value : value
}

function parseDecimal(text: string): number {
  return Number(text.replace(/_/g, ''))
}
