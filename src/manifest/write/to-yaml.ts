import { stringify } from 'yaml'

/**
 * Serializes a value as YAML that kubectl parses back unchanged. Strings such as `yes`, which are
 * special in YAML 1.1, are quoted.
 */
export function toYaml(value: unknown): string {
  return stringify(value, {
    version: '1.1',
    lineWidth: 0,
    aliasDuplicateObjects: false,
    indentSeq: true,
  })
}
