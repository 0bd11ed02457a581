import { describe, expect, it } from 'vitest'
import { unreadOptions } from '../../../testing/rules/option-reads'
import { defaultSpec } from '../../lab/spec/spec'
import { seconds } from '../../sim/time'
import { installedNetworking } from '../addresses'
import { type ComponentFlags, parseFlags } from './flags'
import { proxyConfiguration } from './proxy-add-on'
import { proxyFieldSupport, proxySettings } from './proxy-configuration'

const defaultConfig = proxyConfiguration(installedNetworking(defaultSpec)).data['config.conf']

const flags = (...args: readonly string[]): ComponentFlags => {
  const parsed = parseFlags('kube-proxy', args)
  if (!parsed.ok) throw new Error(parsed.error)
  return parsed.flags
}

/** Parses kubeadm's default configuration after applying the given replacements. */
function parseWith(...changes: readonly (readonly [from: string, to: string])[]) {
  const text = changes.reduce((before, [from, to]) => {
    expect(before).toContain(from)
    return before.replace(from, to)
  }, defaultConfig)
  return proxySettings(flags('--config=/c'), (path) => (path === '/c' ? text : undefined))
}

describe("kube-proxy's configuration", () => {
  it('uses the defaults for the fields that kubeadm leaves empty', () => {
    expect(parseWith()).toEqual({
      mode: 'iptables',
      podRange: '10.244.0.0/16',
      scheduler: 'rr',
      syncPeriodMin: seconds(1),
      hasLocalNodePorts: true,
    })
  })

  it('lists the fields that are set and have no effect', () => {
    const found = parseWith(
      ['masqueradeAll: false', 'masqueradeAll: true'],
      ['maxPerCore: null', 'maxPerCore: 1000'],
      ['metricsBindAddress: ""', 'metricsBindAddress: 0.0.0.0:10249'],
    )
    expect(found).toMatchObject({
      hasRemoteMetrics: true,
      unsimulated: ['conntrack.maxPerCore', 'iptables.masqueradeAll'],
    })
    const names = proxyFieldSupport.simulated.replace(/\w+\./g, '').replace(/apiVersion|kind/g, '')
    expect(unreadOptions(names, ['engine/cluster/control-plane/proxy-configuration.ts'])).toEqual(
      [],
    )
  })

  it.each([
    ['nftables', { nodePortAddresses: ['primary'], syncPeriodMin: seconds(1) }],
    ['ipvs', { syncPeriodMin: 0 }],
  ])('applies the defaults of %s mode', (mode, expected) => {
    expect(parseWith(['mode: ""', `mode: ${mode}`])).toMatchObject({ mode, ...expected })
  })

  it('reads the mode, scheduler, sync period and node port settings from the file', () => {
    const found = parseWith(
      ['mode: ""', 'mode: "ipvs"'],
      ['scheduler: ""', 'scheduler: lc'],
      ['nodePortAddresses: null', 'nodePortAddresses: [10.0.0.0/8]'],
      ['excludeCIDRs: null\n  minSyncPeriod: 0s', 'excludeCIDRs: null\n  minSyncPeriod: 5s'],
      ['localhostNodePorts: null', 'localhostNodePorts: false'],
    )
    expect(found).toEqual({
      mode: 'ipvs',
      podRange: '10.244.0.0/16',
      scheduler: 'lc',
      syncPeriodMin: seconds(5),
      hasLocalNodePorts: false,
      nodePortAddresses: ['10.0.0.0/8'],
    })
  })

  it('falls back to flags if there is no configuration file', () => {
    const parsedFlags = flags(
      '--proxy-mode=ipvs',
      '--ipvs-scheduler=sh',
      '--nodeport-addresses=primary',
    )
    expect(proxySettings(parsedFlags, () => undefined)).toMatchObject({
      mode: 'ipvs',
      scheduler: 'sh',
      nodePortAddresses: ['primary'],
      hasLocalNodePorts: true,
    })
  })

  it.each([
    [['mode: ""', 'mode: fast'], 'Mode.ProxyMode: Invalid value: \\"fast\\": must be iptables,'],
    [['mode: ""', 'mode: ""\nx: ['], 'error converting YAML to JSON: yaml: '],
    [['kind: KubeProxyConfiguration', 'kind: Pod'], 'no kind \\"Pod\\" is registered for version'],
    [
      ['nodePortAddresses: null', 'nodePortAddresses: [here]'],
      'NodePortAddresses[0]: Invalid value: \\"here\\": must be a valid CIDR',
    ],
    [['minSyncPeriod: 0s', 'minSyncPeriod: 5'], 'cannot unmarshal number'],
    [['minSyncPeriod: 0s', 'minSyncPeriod: "5"'], 'time: missing unit in duration'],
  ] as const)('makes kube-proxy exit with an error for %j', (change, why) => {
    expect(parseWith(change)).toMatchObject({ exitCode: 1, output: expect.stringContaining(why) })
  })

  it('makes kube-proxy exit if the IPVS scheduler is unknown or the file is missing', () => {
    const missing = "can't use the IPVS proxier: no such file or directory"
    expect(
      parseWith(['mode: ""', 'mode: ipvs'], ['scheduler: ""', 'scheduler: best']),
    ).toMatchObject({
      output: expect.stringContaining(missing),
    })
    expect(proxySettings(flags('--config=/none'), () => undefined)).toMatchObject({
      output: expect.stringContaining('open /none: no such file or directory'),
    })
  })
})
