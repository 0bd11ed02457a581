import { expect, it } from 'vitest'
import { isBuiltInObject } from './built-in-objects'

it.each([
  [{ 'app.kubernetes.io/name': 'ingress-nginx' }, true],
  [{ 'k8s-app': 'metrics-server' }, true],
  [{ 'app.kubernetes.io/name': 'shop' }, false],
])("counts an applied ClusterRole with %j as the system's: %s", (labels, isBuiltIn) => {
  const metadata = { name: 'role', labels, managedFields: [{ manager: 'kubectl' }] }
  expect(isBuiltInObject({ kind: 'ClusterRole', metadata })).toBe(isBuiltIn)
})
