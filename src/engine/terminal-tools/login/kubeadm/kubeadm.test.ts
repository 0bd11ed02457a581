import { describe, expect, it } from 'vitest'
import { unreadOptions } from '../../../../testing/rules/option-reads'
import type { ConfigMap } from '../../../api/generated/core-v1'
import { kubeadmConfigMaps } from '../../../cluster/control-plane/kubeadm-config'
import { defaultSpec } from '../../../lab/spec/spec'
import { argumentsOf, parseClusterConfiguration, withArguments } from './cluster-configuration'
import { commands } from './kubeadm'
import { checkSkew } from './version-policy'

describe('checkSkew', () => {
  const cluster = 'v1.36.3'
  it.each([
    { target: 'v1.36.4', kubeadm: 'v1.36.4', mandatory: [], skippable: [] },
    { target: 'v1.36.3', kubeadm: 'v1.36.4', mandatory: [], skippable: [] },
    { target: 'v1.36.4', kubeadm: 'v1.36.3', mandatory: [], skippable: ['Upgrade kubeadm first'] },
    { target: 'v1.37.0', kubeadm: 'v1.36.4', mandatory: ['(37 > 36)'], skippable: [] },
    { target: 'v1.38.0', kubeadm: 'v1.36.4', mandatory: ['too high', '(38 > 36)'], skippable: [] },
    { target: 'v1.34.0', kubeadm: 'v1.36.4', mandatory: ['too low'], skippable: ['version 1.36'] },
  ])('judges an upgrade to $target with kubeadm $kubeadm', ({ target, kubeadm, ...errors }) => {
    expect(checkSkew({ target, cluster, kubeadm })).toEqual({
      mandatory: errors.mandatory.map((text) => expect.stringContaining(text)),
      skippable: errors.skippable.map((text) => expect.stringContaining(text)),
    })
  })
})

it("a configuration's extraArgs override and extend a manifest's flags, in sorted order", () => {
  const { extraArgs } = parseClusterConfiguration(
    'scheduler: { extraArgs: [{ name: v, value: "2" }, { name: bind-address, value: 0.0.0.0 }] }',
  )
  const manifest = `  - command:
    - kube-scheduler
    - --bind-address=127.0.0.1
    - --leader-elect=true
    image: kube-scheduler
`
  expect(argumentsOf(withArguments(manifest, extraArgs['kube-scheduler'] ?? []))).toEqual([
    { name: 'bind-address', value: '0.0.0.0' },
    { name: 'leader-elect', value: 'true' },
    { name: 'v', value: '2' },
  ])
})

it.each(['a: [', 'certificateValidityPeriod: soon', 'apiServer: { extraArgs: { v: "2" } }'])(
  'rejects the configuration %s',
  (text) => expect(() => parseClusterConfiguration(text)).toThrow(/decode|duration|unmarshal/),
)

it('finds the fields without an effect, and none in the installed configuration', () => {
  const [{ data } = {}] = kubeadmConfigMaps(defaultSpec) as Partial<ConfigMap>[]
  expect(parseClusterConfiguration(data?.ClusterConfiguration ?? 'a: b').unsimulated).toEqual([])
  const edited = '{apiServer: {extraEnvs: [{name: a}]}, encryptionAlgorithm: ECDSA-P256}'
  expect(parseClusterConfiguration(edited).unsimulated).toEqual([
    'apiServer.extraEnvs',
    'encryptionAlgorithm',
  ])
})

it('reads every flag', () => {
  const flags = Object.values(commands).flatMap(({ flags = [] }) => flags.map(({ name }) => name))
  expect(unreadOptions(flags.join(' '), ['engine/terminal-tools/login/kubeadm'])).toEqual([])
})
