import { afterAll, assert, beforeAll, expect, it } from 'vitest'
import { Engine } from '#hosts/worker/engine'
import { withoutHistory } from '../../../lab/runs/run'
import { defaultSpec } from '../../../lab/spec/spec'
import { contextMatcher } from './context'

const spec = { ...defaultSpec, masters: 1, workers: 1 }
const options = { spec, speed: 0, onFailure: assert.fail }
const engine = new Engine(options)
const files = Object.entries({
  'ci/Web': `ARG BASE=absent
FROM $BASE AS web
ARG EDITION=none
COPY www /srv
RUN echo $EDITION $(find /srv -type f | sort) > /usr/share/nginx/html/index.html
FROM absent`,
  '.dockerignore': '**/*.md\n!www/keep.md\n',
  'www/a/b.txt': '\xff',
  'www/a/c.md': '',
  'www/keep.md': '',
}).map(([name, data]) => ({ name, data }))

async function type(line: string, target = engine): Promise<string> {
  const command = {
    type: 'typeLine',
    session: 'a',
    line: `{ ${line}; } 2>&1; echo exit $?`,
  } as const
  const [result] = await target.command([command])
  assert(result?.ok)
  return result.typed?.stdout ?? ''
}
const build = (edition: string) =>
  `docker build site -f site/ci/Web --target web --build-arg BASE=nginx --build-arg EDITION=${edition} -t me/site:1`
const page = (pod: string) => `kubectl exec ${pod} -- curl -s localhost`
const run = (pod: string, flags = '') => `kubectl run ${pod} --image=me/site:1 ${flags}; sleep 5`

beforeAll(async () => {
  await engine.booted
  await engine.command([{ type: 'writeDirectory', path: 'site', files }])
})
afterAll(() => engine.close())

it('a node gets a built image only after a push, and a rebuilt tag only with a new pull', async () => {
  expect(await type(`${build('first')}; ${run('a')}; lab diagnose`)).toContain(
    'Run “docker push me/site:1”.',
  )
  expect(await type(`docker push me/site:1; sleep 30; ${page('a')}`)).toContain(
    'first /srv/a/b.txt /srv/keep.md\n',
  )
  await type(`${build('second')} --push; ssh worker-1 sudo systemctl restart containerd; sleep 5`)
  expect(await type(`${run('b')}; ${page('b')}`)).toContain('first /srv')
  expect(await type(`${run('c', '--image-pull-policy=Always')}; ${page('c')}`)).toContain(
    'second /srv',
  )
})

it.each([
  ['docker run nginx', /doesn't simulate "docker run".*kubectl run.*exit 127/s],
  ['docker login -u me', /Login Succeeded\nexit 0/],
  ['docker build site', /open Dockerfile: no such file or directory\nexit 1/],
  ['docker build -t Site site', /must be lowercase/],
  ['docker pull me/site:2', /not found\nexit 1/],
  ['docker pull -q redis; docker push redis', /denied: requested access/],
  ['docker image rm redis redis', /Untagged: redis:latest\nDeleted: .*\n.*No such image/],
  [
    'docker tag $(echo FROM httpd | docker buildx build -q -) own; docker images',
    /SIZE\nown +latest.*\nme\/site +1 .*\nexit 0/,
  ],
])('answers `%s`', async (line, output) => {
  expect(await type(line)).toMatch(output)
})

it('gives a build the ID of an earlier one, unless something that it reads has changed', async () => {
  const idAfter = async (change: string, flags = '') => {
    const output = await type(`(cd cached; ${change}; docker build -q -t cached ${flags} .)`)
    assert.match(output, /^sha256:\w+\nexit 0/)
    return output
  }
  const buildBase = (text: string) =>
    `printf 'FROM nginx\\nENV BASE=${text}' | docker build -q -t base - > /dev/null`
  await type(`mkdir cached; echo 1 > cached/page; ${buildBase('1')}`)
  await type(
    `printf 'FROM base\\nARG A\\nCOPY page /\\nRUN date +$A%s > /at\\n' > cached/Dockerfile`,
  )
  const first = await idAfter('true')
  expect(await idAfter('sleep 5')).toBe(first)
  expect(await idAfter('touch unread; sed -i "1i # note" Dockerfile', '-t other')).toBe(first)
  const second = await idAfter('echo 2 > page')
  expect(await idAfter('echo 1 > page')).toBe(first)
  const others = [
    await idAfter('true', '--build-arg A=1'),
    await idAfter('true', '--no-cache'),
    await idAfter('chmod +x page'),
    await idAfter(buildBase('2')),
    await idAfter('echo USER 1 >> Dockerfile'),
  ]
  expect(new Set([first, second, ...others]).size).toBe(7)
})

it('names the steps that it takes as done, in one notice', async () => {
  const steps = 'FROM node:22\\nRUN npm install express cors\\nRUN mkdir /a\\nRUN npx tsc'
  expect(await type(`printf '${steps}' | docker build -t steps -`)).toMatch(
    /^Kubarium .* as done:\n {2}line 2: RUN npm install express cors\n {2}line 4: RUN npx tsc\n =>/,
  )
  expect(await type('echo FROM nginx | docker build -t steps -')).not.toContain('as done')
})

it.each(['replay', 'restore', 'link'] as const)('keeps images and files in a %s', async (mode) => {
  const replay = await engine.run()
  const restore = { ...replay, mentions: '' }
  const past = { replay, restore: { ...replay, restore }, link: withoutHistory(replay, restore) }
  const restored = new Engine({ ...options, past: past[mode] })
  expect((await restored.restoreReport())?.problems ?? []).toEqual([])
  const line = `sleep 5; docker images; ${page('c')}; find site -type f`
  expect(await type(line, restored)).toBe(await type(line))
  restored.close()
})

it.each([
  ['*.md', 'a/b.md', false],
  ['./a/', 'a/b/c', true],
  ['a/**', 'a', false],
  ['a/**/c', 'a/c', true],
  ['.', 'a', true],
])('the pattern %s on %s is %s', (pattern, path, matches) => {
  expect(contextMatcher(pattern)(path)).toBe(matches)
})
