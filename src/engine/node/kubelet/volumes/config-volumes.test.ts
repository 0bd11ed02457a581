import { expect, it } from 'vitest'
import type { Pod } from '../../../api/generated/core-v1'
import { configSources } from './config-volumes'

it('lists each ConfigMap and Secret that a pod mounts, except kube-root-ca.crt', () => {
  const volumes = [
    { name: 'a', configMap: { name: 'kube-proxy' } },
    { name: 'b', secret: { secretName: 'key' } },
    { name: 'c', projected: { sources: [{ configMap: { name: 'kube-root-ca.crt' } }] } },
  ]
  const pod = { metadata: { name: 'p', namespace: 'kube-system' }, spec: { volumes } }
  const found = configSources(pod as unknown as Pod)
  expect(found.map(({ namespace, name }) => `${namespace}/${name}`)).toEqual([
    'kube-system/kube-proxy',
    'kube-system/key',
  ])
})
