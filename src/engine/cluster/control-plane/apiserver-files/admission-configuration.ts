// Reads `--admission-control-config-file`, and creates the plugins that it configures: apiserver's
// `ReadAdmissionConfiguration` and `NewFromPlugins`.
import {
  isBuiltIn,
  isEnabled,
  type PluginOverrides,
} from '../../../api/kinds/admission/all-plugins'
import type { AdmissionPlugin } from '../../../api/kinds/admission/plugin'
import { imagePolicyWebhook } from '../../../api/kinds/admission/plugins/image-policy-webhook'
import { podNodeSelector } from '../../../api/kinds/admission/plugins/pod-node-selector'
import {
  decodeSecurityFile,
  securityConfiguration,
} from '../../../api/kinds/admission/plugins/pod-security/configuration'
import { podSecurity } from '../../../api/kinds/admission/plugins/pod-security/pod-security'
import { podTolerationRestriction } from '../../../api/kinds/admission/plugins/pod-toleration-restriction'
import { ignoredOptions } from '../../../api/machinery/not-simulated'
import { type ConfigOf, decodeConfig, wrapErrors } from '../../../api/schema/config-file'
import { configStruct } from '../../../api/schema/schema'
import { reportNotice } from '../../../sim/notices'
import { parseYaml } from '../../../std/yaml-text'
import { absolute } from '../../../userland/files/walk'
import { switchedPlugins } from '../admission-flags'
import { readFile, type Startup } from './startup'

const entryFields = { name: 'string', path: 'string', configuration: 'raw' } as const
type Entry = ConfigOf<typeof entryFields>

/** Returns the enabled plugins with their configurations. Throws a `ConfigError` for a bad one. */
export function loadPlugins(startup: Startup): PluginOverrides {
  const { env, flags, open } = startup
  const switched = switchedPlugins(flags)
  const file = flags.text('admission-control-config-file') ?? ''
  const entries = file
    ? wrapErrors('failed to read plugin config', () => readEntries(startup, file))
    : []
  const unread = new Set(entries.map(({ name = '' }) => name))
  /** Undefined if the plugin is off. `create` receives an empty text without a configuration. */
  function init<T>(name: string, create: (text: string) => T): T | undefined {
    if (!isEnabled(name, switched)) return undefined
    unread.delete(name)
    const text = configurationText(
      startup,
      file,
      entries.find((entry) => entry.name === name),
    )
    return wrapErrors(`couldn't init admission plugin "${name}"`, () => create(text))
  }
  const security = init('PodSecurity', decodeSecurityFile)
  const configured = [
    ...(switched.configured ?? []),
    init('ImagePolicyWebhook', (text) =>
      imagePolicyWebhook(text, open, () => env.clock.monotonic()),
    ),
    security &&
      wrapErrors('failed to initialize admission plugin "PodSecurity"', () =>
        podSecurity(securityConfiguration(security)),
      ),
    init('PodNodeSelector', configuredNodeSelector),
    init('PodTolerationRestriction', podTolerationRestriction),
  ].flatMap((plugin) => plugin ?? [])
  const isMissing = (name: string) =>
    !isBuiltIn(name) && !configured.some((plugin) => plugin.name === name)
  const gap = ignoredOptions([
    ...switched.on.filter(isMissing).map((name) => `the admission plugin ${name}`),
    ...[...unread]
      .filter((name) => isEnabled(name, switched))
      .map((name) => `the configuration of ${name}`),
  ])
  reportNotice(env, gap, (notice) => `W plugins.go:157] ${notice}`)
  return { ...switched, configured }
}

/** Returns the top-level fields of a file. Empty if it is malformed. */
function fieldsOf(text: string): { readonly [field: string]: unknown } {
  const parsed = parseYaml(text)
  return parsed.ok ? { ...(parsed.value as object) } : {}
}

function readEntries(startup: Startup, path: string): readonly Entry[] {
  const unreadable = `unable to read admission control configuration from "${path}"`
  const text = readFile(startup, path, (error) => `${unreadable} [${error}]`)
  const kind = 'AdmissionConfiguration'
  const found = fieldsOf(text)
  // In the legacy format, the file is itself the configuration of two plugins.
  if (found.kind !== kind && ('imagePolicy' in found || 'podNodeSelectorPluginConfig' in found)) {
    return ['ImagePolicyWebhook', 'PodNodeSelector'].map((name) => ({ name, path }))
  }
  const apiVersions = ['apiserver.config.k8s.io/v1', 'apiserver.k8s.io/v1alpha1']
  const fields = {
    plugins: [configStruct('v1.AdmissionPluginConfiguration', entryFields)],
  } as const
  return decodeConfig<{ plugins?: Entry[] }>(text, { kind, apiVersions, fields }).plugins ?? []
}

function configurationText(startup: Startup, file: string, entry: Entry = {}): string {
  if (entry.configuration) return JSON.stringify(entry.configuration)
  if (!entry.path) return ''
  const path = absolute(file.slice(0, file.lastIndexOf('/')), entry.path)
  const unreadable = `Couldn't open admission plugin configuration ${path}`
  return readFile(startup, path, (error) => `${unreadable}: ${error}`)
}

/** As upstream, this plugin ignores what it can't decode. */
function configuredNodeSelector(text: string): AdmissionPlugin {
  const selectors = Object.entries(fieldsOf(text).podNodeSelectorPluginConfig ?? {})
  return podNodeSelector(
    new Map(selectors.filter(([, value]) => typeof value === 'string') as [string, string][]),
  )
}
