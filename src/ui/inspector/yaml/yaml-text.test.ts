import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { changedFields, editableText, updateBody, yamlText } from './yaml-text'

const object = {
  status: { replicas: 3 },
  spec: { replicas: 3, template: { spec: { containers: [{ name: 'c', image: 'a:1' }] } } },
  metadata: {
    uid: 'u',
    resourceVersion: '7',
    managedFields: [{ manager: 'me' }],
    labels: { app: 'web' },
    namespace: 'default',
    name: 'web',
  },
  kind: 'Deployment',
  apiVersion: 'apps/v1',
} as unknown as KubeObject

describe("an object's YAML", () => {
  it('uses the conventional field order, hides managedFields and separates the status', () => {
    const { main, status } = yamlText(object)
    expect(main.split('\n').slice(0, 8)).toEqual([
      'apiVersion: apps/v1',
      'kind: Deployment',
      'metadata:',
      '  name: web',
      '  namespace: default',
      '  labels:',
      '    app: web',
      '  uid: u',
    ])
    expect(main).not.toMatch(/managedFields|status:/)
    expect(status).toBe('status:\n  replicas: 3\n')
  })

  it('omits status and resourceVersion for editing, and restores both in the request body', () => {
    expect(editableText(object)).not.toMatch(/resourceVersion|status/)
    expect(updateBody({ kind: 'Deployment', metadata: { name: 'web' } }, object)).toEqual({
      kind: 'Deployment',
      metadata: { name: 'web', resourceVersion: '7' },
      status: { replicas: 3 },
    })
  })

  it('reports concurrent spec changes, but not changes to status or server-managed metadata', () => {
    const statusUpdated = {
      ...object,
      metadata: { ...object.metadata, resourceVersion: '9', generation: 2, managedFields: [] },
      status: { replicas: 1 },
    } as KubeObject
    expect(changedFields(object, statusUpdated)).toEqual([])
    const scaled = {
      ...statusUpdated,
      spec: { replicas: 4, template: { spec: { containers: [{ name: 'c', image: 'a:2' }] } } },
    } as KubeObject
    expect(changedFields(object, scaled)).toEqual([
      'spec.replicas: 3 → 4',
      'spec.template.spec.containers[0].image: a:1 → a:2',
    ])
  })
})
