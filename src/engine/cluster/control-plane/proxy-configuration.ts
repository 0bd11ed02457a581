import { type OptionSupport, unsimulatedOptions } from '../../api/machinery/not-simulated'
import { parseRange } from '../../api/networking/address-range'
import {
  defaultProxySettings,
  type ProxyMode,
  type ProxySettings,
  primaryAddress,
} from '../../node/network/proxy-settings'
import { ipvsSchedulers } from '../../node/network/virtual-servers'
import { parseGoDuration } from '../../std/go-duration'
import { goQuote } from '../../std/go-text'
import { parseYaml } from '../../std/yaml-text'
import type { FileReader } from './command'
import type { ComponentFlags } from './flags'
import { commandFailed, type StartupFailure } from './startup-failure'

type Fields = { readonly [name: string]: unknown }

const modes: readonly string[] = ['iptables', 'ipvs', 'nftables']

/** The fields of KubeProxyConfiguration, by their paths. */
export const proxyFieldSupport: OptionSupport = {
  simulated: `
    apiVersion iptables.localhostNodePorts iptables.minSyncPeriod ipvs.minSyncPeriod ipvs.scheduler
    kind metricsBindAddress mode nftables.minSyncPeriod nodePortAddresses
  `,
  redundant: 'bindAddress clientConnection.kubeconfig clusterCIDR ipvs.strictARP',
}
/** The values with which a field keeps kube-proxy's default. */
const zeroValues: readonly unknown[] = [null, false, 0, '', '0', '0s']
const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {}
const textOf = (value: unknown): string => (typeof value === 'string' ? value : '')

/**
 * Reads and validates kube-proxy's settings from its KubeProxyConfiguration file, or from its flags
 * if it has no --config.
 */
export function proxySettings(
  flags: ComponentFlags,
  read: FileReader,
): ProxySettings | StartupFailure {
  const path = flags.text('config')
  if (!path) return settingsOf(fieldsOfFlags(flags))
  const text = read(path)
  if (text === undefined) {
    return commandFailed(`failed complete: open ${path}: no such file or directory`)
  }
  return parseConfigFile(text)
}

function parseConfigFile(text: string): ProxySettings | StartupFailure {
  const parsed = parseYaml(text)
  if (!parsed.ok) {
    const reason = `error converting YAML to JSON: ${parsed.error}`
    return commandFailed(`failed complete: couldn't get version/kind; json parse error: ${reason}`)
  }
  const fields = fieldsOf(parsed.value)
  const { apiVersion, kind } = fields
  if (kind !== 'KubeProxyConfiguration' || apiVersion !== 'kubeproxy.config.k8s.io/v1alpha1') {
    const [quotedKind, version] = [goQuote(textOf(kind)), goQuote(textOf(apiVersion))]
    const reason = `no kind ${quotedKind} is registered for version ${version} in scheme "k8s.io/kubernetes/pkg/proxy/apis/config/scheme/scheme.go:29"`
    return commandFailed(`failed complete: ${reason}`)
  }
  const settings = settingsOf(fields)
  const unsimulated = unsimulatedOptions(nonZeroPaths(fields), proxyFieldSupport)
  return 'exitCode' in settings || unsimulated.length === 0
    ? settings
    : { ...settings, unsimulated }
}

function nonZeroPaths(fields: Fields, prefix = ''): string[] {
  return Object.entries(fields).flatMap(([name, value]) => {
    if (Array.isArray(value)) return value.length > 0 ? prefix + name : []
    if (zeroValues.includes(value)) return []
    if (typeof value !== 'object') return prefix + name
    return nonZeroPaths(fieldsOf(value), `${prefix}${name}.`)
  })
}

/** Converts kube-proxy's flags to the equivalent fields of its configuration file. */
function fieldsOfFlags(flags: ComponentFlags): Fields {
  const addresses = flags.list('nodeport-addresses')
  const period = (mode: string) => ({ minSyncPeriod: flags.text(`${mode}-min-sync-period`) })
  const isLocal = flags.text('iptables-localhost-nodeports')
  return {
    mode: flags.text('proxy-mode'),
    metricsBindAddress: flags.text('metrics-bind-address'),
    nodePortAddresses: addresses,
    iptables: { ...period('iptables'), localhostNodePorts: isLocal && /^(1|t)/i.test(isLocal) },
    ipvs: { ...period('ipvs'), scheduler: flags.text('ipvs-scheduler') },
  }
}

function settingsOf(fields: Fields): ProxySettings | StartupFailure {
  const mode = textOf(fields.mode) || defaultProxySettings.mode
  if (!modes.includes(mode)) {
    const valid = `must be ${modes.join(', ')} or blank (blank means the best-available proxy [currently iptables])`
    return invalid('Mode.ProxyMode', mode, valid)
  }
  const addresses = Array.isArray(fields.nodePortAddresses)
    ? fields.nodePortAddresses.map(String)
    : []
  const invalidIndex = addresses.findIndex(
    (range) => range !== primaryAddress && !parseRange(range),
  )
  if (invalidIndex >= 0) {
    return invalid(
      `NodePortAddresses[${invalidIndex}]`,
      addresses[invalidIndex] ?? '',
      'must be a valid CIDR',
    )
  }
  const modeFields = fieldsOf(fields[mode])
  const { minSyncPeriod = '0s' } = modeFields
  const period =
    typeof minSyncPeriod === 'number'
      ? 'json: cannot unmarshal number into Go value of type string'
      : parseGoDuration(textOf(minSyncPeriod) || '0s')
  if (typeof period === 'string') return commandFailed(`failed complete: ${period}`)
  const scheduler = textOf(fieldsOf(fields.ipvs).scheduler) || defaultProxySettings.scheduler
  if (mode === 'ipvs' && !ipvsSchedulers.includes(scheduler)) {
    return commandFailed("can't use the IPVS proxier: no such file or directory")
  }
  const defaultPeriod = mode === 'ipvs' ? 0 : defaultProxySettings.syncPeriodMin
  const nodePortAddresses =
    addresses.length > 0 ? addresses : mode === 'nftables' ? [primaryAddress] : undefined
  const metricsAddress = textOf(fields.metricsBindAddress)
  const hasRemoteMetrics = metricsAddress !== '' && !/^(127\.|\[?::1\b)/.test(metricsAddress)
  return {
    ...(hasRemoteMetrics ? { hasRemoteMetrics } : {}),
    mode: mode as ProxyMode,
    podRange: textOf(fields.clusterCIDR)
      .split(',')
      .find((cidr) => cidr.includes('.')),
    scheduler,
    syncPeriodMin: period || defaultPeriod,
    ...(nodePortAddresses ? { nodePortAddresses } : {}),
    hasLocalNodePorts: fieldsOf(fields.iptables).localhostNodePorts !== false,
  }
}

const invalid = (field: string, value: string, reason: string): StartupFailure =>
  commandFailed(
    `failed validate: KubeProxyConfiguration.${field}: Invalid value: ${goQuote(value)}: ${reason}`,
  )
