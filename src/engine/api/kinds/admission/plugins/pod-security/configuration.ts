// Loads a PodSecurityConfiguration: `admission/api` in `k8s.io/pod-security-admission`.
import {
  aggregateMessages,
  duplicate,
  type FieldError,
  fieldErrorText,
  invalid,
  Path,
} from '../../../../machinery/field'
import { ConfigError, decodeConfig } from '../../../../schema/config-file'
import { configStruct } from '../../../../schema/schema'
import { checkDNSLabel, checkDNSSubdomain } from '../../../checks'
import type { SecurityConfiguration } from './pod-security'
import { isLevel, isVersion, modes, type SecurityPolicy } from './policy'

interface SecurityFile {
  readonly defaults?: { readonly [name: string]: string }
  readonly exemptions?: SecurityConfiguration['exemptions']
}

export function decodeSecurityFile(text: string): SecurityFile {
  if (!text) return {}
  const group = 'pod-security.admission.config.k8s.io'
  const names = modes.flatMap((mode) => [mode, `${mode}-version`])
  const defaults = Object.fromEntries(names.map((name) => [name, 'string'] as const))
  const lists = {
    usernames: ['string'],
    namespaces: ['string'],
    runtimeClasses: ['string'],
  } as const
  return decodeConfig(text, {
    kind: 'PodSecurityConfiguration',
    apiVersions: ['v1', 'v1beta1', 'v1alpha1'].map((version) => `${group}/${version}`),
    fields: {
      defaults: configStruct('v1.PodSecurityDefaults', defaults),
      exemptions: configStruct('v1.PodSecurityExemptions', lists),
    },
  })
}

/** Applies the defaults. Throws a `ConfigError` for an invalid level, version or exemption. */
export function securityConfiguration(file: SecurityFile): SecurityConfiguration {
  const { defaults = {}, exemptions = {} } = file
  const errors: string[] = []
  const levels = modes.map((mode) => {
    const level = defaults[mode] || 'privileged'
    const version = defaults[`${mode}-version`] || 'latest'
    if (!isLevel(level)) errors.push(`${mode}: must be one of privileged, baseline, restricted`)
    if (!isVersion(version)) errors.push(`${mode}-version: must be "latest" or "v1.x"`)
    return [mode, { level, version }]
  })
  if (errors.length > 0)
    throw new ConfigError(`PodSecurity configuration error: ${aggregateMessages(errors)}`)
  errors.push(...validateExemptions(exemptions).map(fieldErrorText))
  if (errors.length > 0) throw new ConfigError(`PodSecurity invalid: ${aggregateMessages(errors)}`)
  return { defaults: Object.fromEntries(levels) as SecurityPolicy, exemptions }
}

function validateExemptions(exemptions: SecurityConfiguration['exemptions']): FieldError[] {
  const errors: FieldError[] = []
  for (const list of ['namespaces', 'runtimeClasses', 'usernames'] as const) {
    exemptions[list]?.forEach((name, index, all) => {
      const path = Path.of('exemptions', list).index(index)
      if (all.indexOf(name) < index) errors.push(duplicate(path, name))
      else if (list === 'namespaces') checkDNSLabel(name, path, errors)
      else if (list === 'runtimeClasses') checkDNSSubdomain(name, path, errors)
      else if (name === '') errors.push(invalid(path, name, 'username must not be empty'))
    })
  }
  return errors
}
