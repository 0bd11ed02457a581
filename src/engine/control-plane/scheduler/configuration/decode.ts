// Decodes the file of `--config` strictly: kube-scheduler's `LoadConfigFromFile`.
import { decodeValue } from '../../../api/schema/decode-value'
import { goQuote } from '../../../std/go-text'
import { duplicateKeysError, parseYaml } from '../../../std/yaml-text'
import { argsTypes, configurationType, type PluginArgs, type SchedulerConfig } from './types'

const strictError = (errors: readonly string[]) => `strict decoding error: ${errors.join(', ')}`

/** Returns kube-scheduler's error message if the text is invalid. */
export function decodeConfiguration(text: string): SchedulerConfig | string {
  const parsed = parseYaml(text)
  if (!parsed.ok) return parsed.error
  const { value = {}, error, strict } = decodeValue(configurationType, parsed.value)
  if (error) return error
  const { apiVersion, kind } = value as { readonly apiVersion?: string; readonly kind?: string }
  if (!kind) return `Object 'Kind' is missing in '${text}'`
  if (!apiVersion) return `Object 'apiVersion' is missing in '${text}'`
  if (kind !== 'KubeSchedulerConfiguration' || apiVersion !== 'kubescheduler.config.k8s.io/v1') {
    return `no kind ${goQuote(kind)} is registered for version ${goQuote(apiVersion)} in scheme "pkg/scheduler/apis/config/scheme/scheme.go:30"`
  }
  let typeError: string | undefined
  const strictErrors = [duplicateKeysError(text) ?? [], strict].flat()
  const configuration = value as SchedulerConfig
  const profiles = configuration.profiles?.map((profile, i) => ({
    ...profile,
    pluginConfig: profile.pluginConfig?.map(({ name = '', args }, j) => {
      const type = argsTypes.get(name)
      if (!type) return { name }
      const decoded = decodeValue(type, args)
      const prefix = `decoding .profiles[${i}].pluginConfig[${j}]`
      const inArgs = (message: string) => `decoding args for plugin ${name}: ${message}`
      if (decoded.error) typeError ??= `${prefix}: ${inArgs(decoded.error)}`
      if (decoded.strict.length > 0) {
        strictErrors.push(`${prefix}: ${strictError([inArgs(strictError(decoded.strict))])}`)
      }
      return { name, args: decoded.value as PluginArgs | undefined }
    }),
  }))
  if (typeError) return typeError
  return strictErrors.length > 0 ? strictError(strictErrors) : { ...configuration, profiles }
}
