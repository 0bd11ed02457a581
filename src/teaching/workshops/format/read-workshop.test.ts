import { describe, expect, it } from 'vitest'
import { OpenError } from '#engine/import-export/app/limits'
import { readWorkshop, workshopSpec } from './read-workshop'
import { findScenarios, listScenarios } from './scenario'
import type { WorkshopFiles } from './workshop'

const assets = ['a.yaml', 'b+.txt', 'app/c.yaml', 'app/deep/d.yaml'].map((name) => `assets/${name}`)

function folder(texts: Record<string, string>): WorkshopFiles {
  const empty = ['one.md', 'two.md', 'a.sh', 'bin/b.sh', ...assets].map(
    (path) => [path, ''] as const,
  )
  const files = [...empty, ...Object.entries(texts)].map(
    ([path, text]) => [path, Buffer.from(text)] as const,
  )
  return { name: 'lab', files: new Map(files), warnings: [] }
}

describe('index.json', () => {
  const read = (details: object, imageid = '', others = {}) =>
    readWorkshop(
      folder({ 'index.json': JSON.stringify({ details, backend: { imageid } }), ...others }),
      '',
    )
  const asset = (file: string, target = '/t') => ({ assets: { host01: [{ file, target }] } })

  it('is found in natural order, unless it belongs to another program', () => {
    const index = '{"details": {}}'
    const source = folder({ 's10/index.json': index, 's9/Index.JSON': index, 'index.json': '[]' })
    expect(findScenarios(source)).toEqual(['s9', 's10'])
  })

  it('is ordered, named and hidden by structure.json', () => {
    const index = '{"title": "Own", "details": {}}'
    const source = folder({
      'structure.json':
        '{"items": [{"path": "z", "title": "First"}, {"path": "./c/"}, {"path": "."}]}',
      'c/structure.json': '{"items": [{"path": "b"}, {"path": "gone"}, {"path": "../x/a"}]}',
      ...Object.fromEntries(
        ['z', 'draft', 'c/a', 'c/b', 'x/a'].map((one) => [`${one}/index.json`, index]),
      ),
    })
    expect(listScenarios(source).map(({ path, title }) => `${path} ${title}`)).toEqual([
      'z First',
      'c/b Own',
      'x/a Own',
    ])
  })

  it('is listed by a course that has no scenario of its own', () => {
    const source = folder({
      'structure.json': '{"items": [{"path": "course"}]}',
      'course/structure.json': '{"items": [{"path": "../labs/two"}]}',
      'labs/one/index.json': '{"details": {}}',
      'labs/two/index.json': '{"details": {}}',
    })
    expect(findScenarios(source)).toEqual(['labs/two'])
  })

  it('warns of a script that is missing, and opens without it', () => {
    const { pages, warnings } = read({ intro: { text: 'one.md', verify: 'gone.sh' } })
    expect(pages).toEqual([{ title: 'Introduction', path: 'one.md' }])
    expect(warnings).toEqual([expect.stringContaining("is gone.sh, which doesn't exist")])
  })

  it("has pages with scripts, also under Katacoda's names", () => {
    const { pages } = read({
      finish: { text: './two.md' },
      steps: [{ title: 'Go', text: 'ONE.md', verify: 'bin\\b.sh', background: '' }],
      intro: { courseData: 'a.sh', code: 'bin/b.sh' },
    })
    expect(pages).toEqual([
      { title: 'Introduction', path: '', background: 'a.sh', foreground: 'bin/b.sh' },
      { title: 'Go', path: 'one.md', step: 1, verify: 'bin/b.sh' },
      { title: 'Finish', path: 'two.md' },
    ])
  })

  it.each([
    ['kubernetes-kubeadm-1node', 0, 0],
    ['kubernetes-kubeadm-2nodes-rapid', 1, 0],
    ['kubernetes-cluster:1.18', 1, 0],
    ['kubernetes-k3s-1node', 0, 1],
    ['ubuntu', 0, 1],
  ])('gives the image %s %i workers and %i warnings', (image, workers, warnings) => {
    expect(workshopSpec(read({}, image)).workers).toBe(workers)
    expect(read({}, image).warnings).toHaveLength(warnings)
  })

  it.each([
    ['A.yaml', '~/', '/root/A.yaml'],
    ['app\\c.yaml', 'work', '/root/work/app/c.yaml'],
    ['*', '/', '/a.yaml /b+.txt /app/c.yaml /app/deep/d.yaml'],
    ['*.YAML', '/t', '/t/a.yaml'],
    ['b+*', '/t', '/t/b+.txt'],
    ['app/**/*.yaml', '/t', '/t/app/c.yaml /t/app/deep/d.yaml'],
  ])('copies the asset %s to %s', (file, target, expected) => {
    expect(read(asset(file, target)).assets.map((one) => one.target)).toEqual(expected.split(' '))
  })

  it('warns of a pattern without a match, and never backtracks', () => {
    const { warnings } = read(asset(`${'*a'.repeat(40)}b`), '', {
      [`assets/${'a'.repeat(200)}`]: '',
    })
    expect(warnings).toEqual([expect.stringContaining('matches no file')])
  })

  it.each([
    ['details.steps must be a list', { steps: {} }],
    ["details.intro.text must be a file's name", { intro: { text: 1 } }],
    ['outside the folder assets', asset('app/../../a.sh')],
    ['outside the folder assets', asset('/a.yaml')],
    ['too many wildcards', asset('*a'.repeat(501))],
    ['more than 2000 assets', { assets: { host01: Array(2001).fill({ file: 'a.yaml' }) } }],
  ])('is rejected with "%s"', (message, details) => expect(() => read(details)).toThrow(message))
})

describe('kubarium.yaml', () => {
  const read = (text: string) => readWorkshop(folder({ 'kubarium.yaml': text }), undefined)

  it('sets the preset, the order of the pages, a script and the language', () => {
    expect(read('# nothing').preset).toBe('minikube')
    expect(read('preset: Kind\npages: [two.md, one.md]\nsetup: a.sh\nlanguage: no')).toMatchObject({
      language: 'no',
      preset: 'kind',
      pages: [{ path: 'two.md' }, { path: 'one.md' }],
      setup: 'a.sh',
    })
  })

  it('applies to a page that is read alone', () => {
    const source = folder({ 'kubarium.yaml': 'preset: kind\npages: [one.md]\nsetup: a.sh' })
    const expected = { preset: 'kind', setup: 'a.sh', pages: [{ path: 'two.md' }] }
    expect(readWorkshop(source, undefined, 'two.md')).toMatchObject(expected)
  })

  it("applies to every scenario that doesn't have its own", () => {
    const source = folder({
      'kubarium.yaml': 'setup: a.sh',
      'x/index.json': '{}',
      'y/index.json': '{}',
      'y/kubarium.yml': 'preset: exam',
    })
    expect(readWorkshop(source, 'x')).toMatchObject({ setup: 'a.sh', workers: 0 })
    expect(readWorkshop(source, 'y')).toMatchObject({ setup: undefined, workers: undefined })
  })

  it.each([
    ['preset: [', 'correct the YAML'],
    ['pages: *.md', 'correct the YAML'],
    ['- one.md', 'write fields'],
    ['page: one.md', '"page" is no field'],
    ['preset: k3d', '"k3d" is no preset'],
    ['language: Spanish', 'must be a code'],
    ['pages: []', 'must be a list of files'],
    ['pages: [three.md]', "pages[0] is three.md, which doesn't exist"],
    ['setup: ../a.sh', 'outside the folder'],
  ])('rejects `%s`', (text, message) => {
    expect(() => read(text)).toThrow(OpenError)
    expect(() => read(text)).toThrow(message)
  })
})
