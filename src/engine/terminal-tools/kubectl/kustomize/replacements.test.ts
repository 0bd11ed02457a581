import { expect, it } from 'vitest'
import type { KubeObject } from '../../../api/object'
import type { FieldOptions, Replacement } from './kustomization'
import { applyReplacement } from './replacements'

const settings = {
  kind: 'ConfigMap',
  metadata: { name: 'dev-db' },
  data: { 'a.b': '3', url: 'x:9' },
}
const spec = { replicas: 1, containers: [{ name: 'a', image: 'web:1', args: ['--db', 'DB'] }] }
const app = { kind: 'App', metadata: { name: 'dev-web' }, spec }
const all = [
  { object: settings as KubeObject, originalName: 'db' },
  { object: app as KubeObject, originalName: 'web' },
]

function replace(source: Replacement['source'], path: string, options?: FieldOptions) {
  const targets = [{ select: { kind: 'App' }, fieldPaths: [path], options }]
  return applyReplacement(all, { source: { name: 'db', ...source }, targets })[1]?.object
}

it.each<[Replacement['source'], string, FieldOptions, object]>([
  [{}, 'spec.containers.0.args.1', {}, { containers: [{ args: ['--db', 'dev-db'] }] }],
  [{ fieldPath: 'data.[a.b]' }, 'spec.replicas', {}, { replicas: 3 }],
  [
    { fieldPath: 'data.url', options: { delimiter: ':', index: 1 } },
    'spec.containers.[name=a].image',
    { delimiter: ':', index: 1 },
    { containers: [{ image: 'web:9' }] },
  ],
  [
    {},
    'spec.containers.*.env.[name=DB].value',
    { create: true },
    { containers: [{ env: [{ name: 'DB', value: 'dev-db' }] }] },
  ],
])('copies %j to %s', (source, path, options, expected) => {
  expect(replace(source, path, options)).toMatchObject({ spec: expected })
})

it.each<[Replacement['source'], string, string]>([
  [{ kind: 'Pod' }, 'spec.replicas', 'nothing selected by Pod.[noVer].[noGrp]/db.[noNs]'],
  [{ fieldPath: 'data.none' }, 'spec.replicas', 'fieldPath `data.none` is missing'],
  [{}, 'spec.none', 'unable to find field "spec.none" in replacement target'],
])('rejects %j for %s', (source, path, message) => {
  expect(() => replace(source, path)).toThrow(message)
})
