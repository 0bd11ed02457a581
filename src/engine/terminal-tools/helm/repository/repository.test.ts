import { beforeAll, describe, expect, it } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import { createStories } from '../../../cluster/create-stories'
import type { DownloadResult } from '../../../lab/host/download'
import { newClusterDefaults } from '../../../lab/spec/spec'
import { seconds } from '../../../sim/time'
import { addBuiltIn, builtInFile, builtInUrl } from './built-in'
import { resolveUrl } from './getter'

const site = 'https://charts.example.com'
const index = `apiVersion: v1
entries:
  web:
  - {name: web, version: 1.0.0, urls: [web-1.0.0.tgz]}
  - {name: web, version: 2.0.0-rc.1, urls: [gone.tgz]}
  - {name: web, version: 1.1.0, urls: [${site}/web-1.1.0.tgz]}
  - {name: web, version: latest}
  -
  cache:
  - {name: cache, version: 1.0.0, keywords: [web], urls: ["oci://registry.example.com/cache:1.0.0"]}
`
const requested: string[] = []

function download(url: string): DownloadResult {
  requested.push(url)
  if (!url.startsWith(site)) return { reason: 'network', message: 'The browser is offline.' }
  const body = url === `${site}/index.yaml` ? index : builtInFile(url.replace(site, builtInUrl))
  return { status: body ? 200 : 404, contentType: '', body: body ?? '' }
}

const lab = scenario({ ...newClusterDefaults, masters: 1, workers: 1 })

function type(line: string): string {
  const { stdout, stderr } = workstationAt(lab, download).type(line)
  return stdout + stderr
}

beforeAll(() => {
  lab.boot()
  type(`${addBuiltIn}; helm repo add site ${site}`)
})

it.each([
  ['https://a.io/charts/', 'x.tgz', 'https://a.io/charts/x.tgz'],
  ['https://a.io/charts?key=1', '../x.tgz', 'https://a.io/x.tgz?key=1'],
  ['https://a.io/charts', '/x.tgz', 'https://a.io/x.tgz'],
])('resolves a reference in %s to %s', (repository, reference, url) => {
  expect(resolveUrl(repository, reference)).toBe(url)
})

it.each([
  ['web', 'kubarium/web@1.1.0 site/web@1.1.0 kubarium/shop@1.0.0 site/cache@1.0.0'],
  ['site/web -l', 'site/web@1.1.0 site/web@1.0.0'],
  ['site/web --devel', 'site/web@2.0.0-rc.1'],
  ['-r "si.e/w" --version "<1.1"', 'site/web@1.0.0'],
])('searches for %s', (args, expected) => {
  const found: Record<string, string>[] = JSON.parse(type(`helm search repo ${args} -o json`))
  expect(found.map(({ name, version }) => `${name}@${version}`).join(' ')).toBe(expected)
})

it.each([
  ['helm repo list --repository-config none', /^no repositories to show\n.*builtin:/],
  [`helm repo add site ${site}/other`, /already exists, please/],
  ['helm repo add a https://other.example.com', /offline.*drop it on the page.*--mirror/s],
  ['helm pull site/cache', /OCI registry.*drop it on the page/s],
  ['helm pull site/web --devel', /gone.tgz : 404 Not Found/],
  ['helm pull site/web --version 3', /no chart version found for web-3/],
  ['helm pull site/web --untar -d out && ls out/web', /^Chart.yaml\ntemplates\n/],
  [`helm pull web --repo ${site} -d r; helm repo index r; cat r/*.yaml`, /- web-1.1.0.tgz/],
])('runs %s', (line, expected) => {
  expect(type(line)).toMatch(expected)
})

it('downloads a version only once', () => {
  type('helm pull site/web --version 1.0.0; helm pull site/web --version 1.0.0')
  expect(requested.filter((url) => url.endsWith('web-1.0.0.tgz'))).toHaveLength(1)
})

it('locks dependencies with the digest of Helm 4.2.0', () => {
  const dependencies =
    '[{name: part, version: ">=0.1", repository: "file://../part", alias: p, tags: [a]}]'
  type(`helm create part; helm create app; echo 'dependencies: ${dependencies}' >> app/Chart.yaml`)
  expect(type('helm dep list app')).toContain('missing')
  expect(type('helm dep up app; cat app/Chart.lock')).toContain(
    'sha256:bbbcd9b84ff1b6cab98d174893f4ec9ec7ab0c8fc89db5f5bf098c8d33d3f868',
  )
  expect(type('rm app/charts/*; helm dep build app; helm dep list app')).toContain('\tok')
  expect(type('sed -i s/=0.1/=0.0/ app/Chart.yaml; helm dep build app')).toContain('out of sync')
})

it("passes a new chart's test right after --wait", () => {
  expect(type('helm create c; helm install c c --wait && helm test c')).toContain('Succeeded')
})

describe('the built-in shop', () => {
  const page = 'kubectl exec deploy/a-web -- curl -s localhost'
  beforeAll(() => void type('helm install a kubarium/shop --wait'))

  it('runs', () => {
    expect(type(page)).toBe('Welcome to the shop\n')
    expect(type('kubectl exec a-database-0 -- psql -U app shop -Atc "select 1"')).toBe('1\n')
    expect(type('helm test a')).toContain('Succeeded')
  })

  it.each([
    ['helm upgrade a kubarium/shop --set web.message=Hi --wait', 'Hi\n'],
    ['helm rollback a 1 --wait', 'Welcome to the shop\n'],
  ])('gets new pods from %s, where Follow begins', (line, text) => {
    type(line)
    lab.advance(seconds(10))
    expect(type(page)).toBe(text)
    const object = { kind: 'Deployment', namespace: 'default', name: 'a-web' }
    for (const type of ['object', 'objectState'] as const) {
      const anchor = { type, object }
      const story = createStories(lab.cluster).story({ question: 'follow', anchor })
      expect(story?.title).toBe(line)
      expect(story?.rows.map((row) => `${row.actor} ${row.text}`).join('\n')).toMatch(
        /^Helm began to .*created pod a-web.*Helm marked revision \d of release a as deployed/s,
      )
    }
  })
})
