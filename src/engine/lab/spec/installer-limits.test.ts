import { expect, it } from 'vitest'
import { parseSpec } from './parse-spec'
import { presets, specOf } from './presets'

it.each(presets)('accepts the preset $id after a trip through JSON', (preset) => {
  const spec = specOf(preset, 1)
  expect(parseSpec(JSON.parse(JSON.stringify(spec)))).toEqual({ ok: true, spec })
})

it.each([
  [{ hosted: true }, 'hosted masters'],
  [{ provider: 'cloud' }, 'a cloud provider'],
  [{ etcdMachines: 3 }, 'external etcd'],
  [{ workers: 300 }, 'more than 100 nodes'],
  [{ clusterName: 'localhost' }, 'reserved host name'],
  [{ clusterName: 'My_Cluster' }, 'lowercase letters'],
])('rejects an installer with %j', (fields, reason) => {
  const error = expect.stringContaining(reason)
  expect(parseSpec({ installer: 'minikube', ...fields })).toEqual({ ok: false, error })
})
