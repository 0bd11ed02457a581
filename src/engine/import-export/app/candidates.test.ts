import { expect, it } from 'vitest'
import { appFileName } from '../../lab/inspections/charts'
import { bytesOf, toByteArray } from '../../std/bytes'
import { findCandidates, pathsToClassify } from './candidates'
import { classifyFile } from './classify'
import { homeDirectoryOf } from './home-directory'
import { checkStoredSizes } from './limits'

const object = (kind: string, name: string) =>
  `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n`
const [web, db, service] = [
  object('Deployment', 'web'),
  object('StatefulSet', 'db'),
  object('Service', 'web'),
]
const compose = 'services:\n  site:\n    image: nginx:1.27\n'

/** Returns a line for each candidate among the files of the directory `repo`. */
function candidates(files: { readonly [path: string]: string }): readonly string[] {
  const texts = new Map(Object.entries(files).map(([path, text]) => [`repo/${path}`, text]))
  const read = pathsToClassify(
    'repo',
    new Map([...texts].map(([path, text]) => [path, text.length])),
  )
  const classes = new Map(
    read.map((path) => [path, classifyFile(path, toByteArray(texts.get(path)!))]),
  )
  return findCandidates('repo', [...texts.keys()], classes).map(({ kind, path, files }) =>
    `${kind} ${path}: ${files.join(' ')}`.replaceAll('repo/', ''),
  )
}

it.each([
  ['manifest', `# A comment\r\n---\r\n${web.replaceAll('\n', '\r\n')}`],
  ['manifest', '  apiVersion: v1\n  kind: Pod'],
  ['manifest', '{\n\t"apiVersion": "v1",\n\t"kind": "List"\n}'],
  ['manifest', 'kind: Pod\nmetadata:\n  name: a: b\n'],
  ['compose', compose],
  ['other', `replicaCount: 1\n${compose}`],
  ['other', 'on: push\njobs:\n  test:\n    with:\n      apiVersion: v1\n      kind: Pod'],
  ['other', '{"name": "shop", "kind": "module"}'],
  ['other', 'apiVersion: skaffold/v4\nkind: Config\nmetadata: {name: shop}'],
  ['other', 'apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster'],
  ['other', 'apiVersion: v1\nkind: Config\nusers: []'],
])('classifies as %s: %j', (kind, text) => {
  expect(classifyFile('a.yaml', toByteArray(text)).kind).toBe(kind)
})

it("takes a repository's manifests, and leaves out the rest", () => {
  const rest = {
    'README.md': web,
    '.github/workflows/ci.yml': web,
    'compose.yaml': compose,
    'package.json': '{}',
    'k8s/._web.yaml': web,
    'node_modules/a/pod.yaml': web,
  }
  expect(candidates({ ...rest, 'k8s/web.YAML': web, 'k8s/db/db.yml': db })).toEqual([
    'manifests k8s: k8s/db/db.yml k8s/web.YAML',
  ])
  expect(candidates(rest)).toEqual([])
  expect(candidates({ 'deployment.yaml': web, 'service.yaml': service })).toEqual([
    'manifests repo: deployment.yaml service.yaml',
  ])
})

it('offers manifests, overlays with their files, and the outermost chart', () => {
  expect(
    candidates({
      'k8s/web.yaml': web,
      'base/kustomization.yaml': 'resources: [web]',
      'base/web/kustomization.yaml': 'resources: [web.yaml, ..]',
      'base/web/web.yaml': web,
      'dev/kustomization.yaml':
        'resources: [../base/web/]\nconfigMapGenerator: [{files: [a=.env]}]',
      'dev/.env': '',
      'dev/notes.txt': '',
      'chart/Chart.yaml': '',
      'chart/._Chart.yaml': '',
      'chart/.helmignore': '',
      'chart/charts/db/Chart.yaml': '',
      'chart/templates/web.yaml': web,
    }),
  ).toEqual([
    'manifests k8s: k8s/web.yaml',
    'kustomization base: base/kustomization.yaml base/web/kustomization.yaml base/web/web.yaml',
    'kustomization dev: dev/kustomization.yaml dev/.env base/web/kustomization.yaml base/web/web.yaml base/kustomization.yaml',
    'chart chart: chart/.helmignore chart/Chart.yaml chart/charts/db/Chart.yaml chart/templates/web.yaml',
  ])
})

it('separates directories and complete files that have the same workload', () => {
  expect(candidates({ 'k8s/dev/a.yaml': web, 'k8s/prod/a.yaml': web })).toEqual([
    'manifests k8s/dev: k8s/dev/a.yaml',
    'manifests k8s/prod: k8s/prod/a.yaml',
  ])
  const all = `${web}---\n${db}`
  expect(candidates({ 'k8s/eks.yaml': all, 'k8s/kind.yaml': all })).toEqual([
    'manifests k8s/eks.yaml: k8s/eks.yaml',
    'manifests k8s/kind.yaml: k8s/kind.yaml',
    'manifests k8s: k8s/eks.yaml k8s/kind.yaml',
  ])
})

it('offers a directory with and without the subdirectories that repeat its workloads', () => {
  expect(candidates({ 'k8s/web.yaml': web, 'k8s/new/web.yaml': web })).toEqual([
    'manifests k8s: k8s/new/web.yaml k8s/web.yaml',
    'manifests k8s: k8s/web.yaml',
    'manifests k8s/new: k8s/new/web.yaml',
  ])
})

it("offers a repository's unrelated directories together and apart", () => {
  expect(candidates({ 'argo/app.yaml': object('Application', 'a'), 'k8s/web.yaml': web })).toEqual([
    'manifests repo: argo/app.yaml k8s/web.yaml',
    'manifests k8s: k8s/web.yaml',
    'manifests argo: argo/app.yaml',
  ])
})

it('stores files from Windows as kubectl reads them, under a plain name', () => {
  const root = "-it's my app"
  const utf16 = `\xff\xfe${[...'a: 1\r\n'].join('\0')}\0`
  const contents = new Map([
    [`${root}/k8s/A.YAML`, toByteArray(utf16)],
    [`${root}/k8s/b.yml`, toByteArray(bytesOf('\ufeffb: ä\r\n'))],
  ])
  const candidate = { kind: 'manifests', path: `${root}/k8s`, files: [...contents.keys()] } as const
  expect(homeDirectoryOf(root, candidate, contents)).toEqual({
    name: 'it-s-my-app',
    files: [
      { name: 'k8s/A.yaml', data: 'a: 1\n' },
      { name: 'k8s/b.yml', data: bytesOf('b: ä\n') },
      { name: appFileName, data: '{"kind":"manifests","path":"k8s"}' },
    ],
  })
})

it('limits only the files that are read or stored', () => {
  const sized = (ending: string) =>
    new Map(Array.from({ length: 30 }, (_, at) => [`${at}.${ending}`, 5e6]))
  expect(pathsToClassify('', sized('json'))).toEqual([])
  expect(() => pathsToClassify('', sized('yaml'))).toThrow('more than 100 MB of YAML')
  expect(() => checkStoredSizes(['logo.png'], () => 6e6)).toThrow('logo.png is larger than 5 MB')
  expect(() => checkStoredSizes([...'abcd'], () => 5e6)).toThrow('more than 16 MB')
})
