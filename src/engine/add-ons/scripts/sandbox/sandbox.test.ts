import { expect, it, vi } from 'vitest'
import { Sandbox } from './sandbox'

/** Runs `body` as a reconcile, from line 2 of a module. */
function run(body: string, { seed = 1, fuel = 2_000_000 } = {}) {
  const source = `export async function reconcile(key, k8s) {\n${body}\n}`
  const readModule = (path: string) => (path === '/a.js' ? source : undefined)
  const sandbox = new Sandbox({ seed, nowMs: () => 86_400_000, readModule })
  sandbox.run('{"type":"load","value":"/a.js"}', fuel)
  const turn = sandbox.run('{"type":"reconcile","value":{}}', fuel)
  return { ...turn, text: turn.sent.flatMap((sent) => JSON.parse(sent).text ?? []).join('\n') }
}

it('has only its own globals besides those of the language', () => {
  const hostNames = `process require fetch self window postMessage importScripts XMLHttpRequest
    WebAssembly Atomics navigator indexedDB performance crypto Intl std os print`.split(/\s+/)
  const names = run('console.log(...Object.getOwnPropertyNames(globalThis))').text.split(' ')
  expect(names).toContain('setTimeout')
  expect(names.filter((name) => hostNames.includes(name))).toEqual([])
})

it('reaches no object of another realm from its globals or arguments', () => {
  const { text } = run(
    `const seen = new Set([globalThis, key, k8s, k8s.get, setTimeout])
    for (const object of seen) {
      const descriptors = Reflect.ownKeys(object).map((name) => Object.getOwnPropertyDescriptor(object, name))
      for (const next of [Object.getPrototypeOf(object), ...descriptors.flatMap(Object.values)])
        if (Object(next) === next) seen.add(next)
    }
    const foreign = [...seen].filter((one) => Object.getPrototypeOf(one) && !(one instanceof Object))
    Object.prototype.leaked = 1
    console.log(seen.size > 500, foreign.length, k8s.get.constructor('return this')() === globalThis)`,
    { fuel: 50_000_000 },
  )
  expect(text).toBe('true 0 true')
  expect({}).not.toHaveProperty('leaked')
  expect(run('console.log({}.leaked)').text).toBe('undefined')
})

it.each(['node:fs', 'os', 'https://example.com/a.js', import.meta.filename])(
  "can't import %s",
  (name) =>
    expect(run(`await import(${JSON.stringify(name)})`).text).toContain('Cannot find module'),
)

it("has the given clock in UTC, the seed's random numbers, and an exact cost", () => {
  vi.stubEnv('TZ', 'Asia/Tokyo')
  expect(run('console.log(Date())').text).toBe('Fri Jan 02 1970 00:00:00 GMT+0000')
  vi.unstubAllEnvs()
  const draw = (seed: number) => run('console.log(Math.random())', { seed })
  expect(draw(1)).toEqual(draw(1))
  expect(draw(1).text).not.toBe(draw(2).text)
})

it.each([
  'let i = 0; while (i < 1) i *= 2',
  '/^(a+)+$/.test("a".repeat(50) + "b")',
  '[].indexOf.call({ length: 2 ** 50 }, 1)',
  'for (;;) new Uint8Array(1e6)',
  'for (;;) (7n ** 100000n).toString()',
])('runs out of fuel on the line of %s', (body) => {
  const { fault, text, stack } = run(body)
  expect(fault).toBe('fuel')
  expect(text + stack).toContain('/a.js:2:')
})

it.each([
  ['fuel', 'for (;;) await (async () => { for (;;); })().catch(() => {})'],
  ['fuel', 'const again = () => void Promise.resolve().then(again); again()'],
  ['memory', 'const all = []; for (;;) try { all.push(new Uint8Array(1e6)) } catch {}'],
])("can't catch the end of its %s: %s", (fault, body) => expect(run(body).fault).toBe(fault))

it('encodes Base64', () => {
  const { text } = run(
    "for (const s of ['é', 'ab', 'abc', 'sesame!']) console.log(btoa(s), atob(btoa(s)))",
  )
  expect(text).toBe('6Q== é\nYWI= ab\nYWJj abc\nc2VzYW1lIQ== sesame!')
})
