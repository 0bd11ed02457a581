import { describe, expect, it } from 'vitest'
import { API_GROUPS } from '#engine/api/machinery/discovery'
import type { KubeObject } from '#engine/api/object'
import {
  kindOfPlural,
  kindTitle,
  partsOfPath,
  pathOf,
  pathOfSubject,
  pluralOf,
  subjectOf,
} from './object-path'

const served = API_GROUPS.flatMap((group) =>
  group.versions.flatMap(({ resources }) => resources.filter(({ verbs }) => verbs.includes('get'))),
)

describe('object paths', () => {
  it('converts between every built-in kind and its resource name', () => {
    expect(served.map(({ kind }) => pluralOf(kind))).toEqual(served.map(({ name }) => name))
    expect(served.map(({ name }) => kindOfPlural(name))).toEqual(served.map(({ kind }) => kind))
  })

  const cases: readonly [KubeObject, string, string][] = [
    [
      { apiVersion: 'v1', kind: 'Pod', metadata: { namespace: 'default', name: 'web-1' } },
      '/api/v1/namespaces/default/pods/web-1',
      'pod:default/web-1',
    ],
    [
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { namespace: 'a', name: 'web' } },
      '/apis/apps/v1/namespaces/a/deployments/web',
      'deployment:a/web',
    ],
    [{ apiVersion: 'v1', kind: 'Node', metadata: { name: 'w' } }, '/api/v1/nodes/w', 'machine:w'],
    [
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } },
      '/api/v1/namespaces/default',
      'object:/api/v1/namespaces/default',
    ],
    [
      {
        apiVersion: 'networking.k8s.io/v1',
        kind: 'NetworkPolicy',
        metadata: { namespace: 'a', name: 'deny' },
      },
      '/apis/networking.k8s.io/v1/namespaces/a/networkpolicies/deny',
      'object:/apis/networking.k8s.io/v1/namespaces/a/networkpolicies/deny',
    ],
  ]
  it.each(cases)(
    '%#: converts between an object, its path and its subject',
    (object, path, selected) => {
      expect(pathOf(object)).toBe(path)
      const subject = subjectOf(object)
      expect(`${subject.kind}:${subject.key}`).toBe(selected)
      expect(pathOfSubject(subject)).toBe(path)
      const { name, namespace } = partsOfPath(path) ?? {}
      expect({ name, namespace }).toEqual({
        name: object.metadata.name,
        namespace: object.metadata.namespace ?? '',
      })
    },
  )

  it('gives an object the same subject in every API version', () => {
    const metadata = { namespace: 'v1', name: 'web' }
    for (const apiVersion of ['autoscaling/v1', 'autoscaling/v2']) {
      expect(subjectOf({ apiVersion, kind: 'HorizontalPodAutoscaler', metadata }).key).toBe(
        '/apis/autoscaling/v2/namespaces/v1/horizontalpodautoscalers/web',
      )
    }
  })

  it('titles a subject by kind and name, and rejects a collection path', () => {
    expect(kindTitle({ kind: 'deployment', key: 'default/web' })).toBe('Deployment web')
    expect(kindTitle({ kind: 'object', key: '/apis/batch/v1/namespaces/a/jobs/x' })).toBe('Job x')
    expect(kindTitle({ kind: 'machine', key: 'worker-1' })).toBe('worker-1')
    expect(partsOfPath('/api/v1/pods')).toBeUndefined()
  })
})
