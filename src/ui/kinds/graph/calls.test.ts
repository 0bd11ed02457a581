import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { parse } from 'yaml'
import type { KubeObject } from '#engine/api/object'
import type { CallEdit } from '../../session/owners/features'
import { appGraph, type GraphOptions, withCalls } from './app-graph'
import { annotationAfter, callableServices } from './call-edit'
import { CallSearches } from './call-searches'
import { searchCalls, unsimulatedCalls } from './calls'
import { toMermaid } from './mermaid'
import { GraphIndex } from './object-index'
import { plannedIndex } from './planned-objects'

function make(kind: string, name: string, fields: string): KubeObject {
  const metadata = { name, namespace: 'default' }
  return { apiVersion: 'v1', kind, metadata, ...parse(`{${fields}}`) }
}

const service = (name: string, port: number) =>
  make('Service', name, `spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}`)

function workload(name: string, container: string, annotation?: string): KubeObject {
  const annotations = annotation === undefined ? '' : `kubarium.io/calls: "${annotation}"`
  const metadata = `metadata: {labels: {app: ${name}}, annotations: {${annotations}}}`
  return make(
    'Deployment',
    name,
    `spec: {template: {${metadata}, spec: {containers: [${container}]}}}`,
  )
}

/** A container with a variable for each `NAME=value`. */
const app = (...variables: string[]) => {
  const env = variables.map((text) => ({ name: text.split('=')[0], value: text.split('=')[1] }))
  return JSON.stringify({ image: 'acme/app', env })
}

const WEB = 'Deployment default/web'
const backends = [
  service('postgres', 5432),
  service('cache', 6379),
  workload('postgres', ''),
  workload('cache', ''),
]
const graphOf = (objects: KubeObject[], options?: GraphOptions) =>
  appGraph([...backends, ...objects], { searchCalls, ...options })

function calls(objects: KubeObject[], options?: GraphOptions): string[] {
  const { nodes, edges } = graphOf(objects, options)
  return edges
    .filter(({ relation }) => relation === 'calls')
    .map(({ to, label, problem, isDraft, afterApply }) => {
      const { name, presence } = nodes.find(({ id }) => id === to)!
      const state = [problem?.brief ?? presence, problem?.nearMatch, isDraft && 'unapplied']
      return `${name} (${label}): ${[...state, afterApply].filter(Boolean).join(', ')}`
    })
}

describe('edges', () => {
  it.each([
    ['DB_HOST=postgres', 'postgres (:5432, guessed): live'],
    ['DB_HOST=postgress', 'postgress (guessed): No such Service, postgres'],
    ['DB_URL=postgres://postgres:5433/a', 'postgres (:5433, guessed): No port 5433, 5432'],
    ['PAY_URL=https://pay.example.com', 'pay.example.com (:443, guessed): optional'],
  ])('of a stand-in with %s', (variable, expected) => {
    expect(calls([workload('web', app(variable))])).toEqual([expected])
  })

  it('leave out known programs, and clusters without calls', () => {
    expect(calls([workload('web', '{image: nginx}', 'postgres')])).toEqual([])
    expect(calls([workload('web', app(), 'postgres')], { searchCalls: undefined })).toEqual([])
  })

  it("aren't red in a challenge, or if the page lacks a list", () => {
    const web = [workload('web', app('DB_HOST=postgress'))]
    const unchecked = ['postgress (guessed): unchecked']
    expect(calls(web, { hidesLooseEnds: true })).toEqual([])
    expect(calls(web, { isLoaded: (type) => type !== 'Service' })).toEqual(unchecked)
    const container = app('DB_HOST=postgress').replace('{', '{envFrom: [{secretRef: {name: a}}], ')
    const isLoaded = (type: string) => type !== 'Secret'
    expect(calls([workload('web', container)], { isLoaded })).toEqual(unchecked)
  })

  it('show what Apply would change', () => {
    const drafts = [{ object: workload('web', app(), 'postgres optional, web2') }]
    expect(calls([workload('web', app(), 'postgres, cache')], { drafts })).toEqual([
      'cache (:6379, annotated): live, removed',
      'postgres (:5432, annotated): live, optional',
      'web2 (annotated): No such Service, unapplied',
    ])
  })

  it("have the line of a ConfigMap's key", () => {
    const web = workload('web', '{image: acme/app, envFrom: [{configMapRef: {name: a}}]}')
    const object = make('ConfigMap', 'a', 'data: {DB_HOST: postgress}')
    const { edges } = graphOf([web], { drafts: [{ object, fieldLines: { 'data.DB_HOST': 7 } }] })
    expect(edges.find(({ call }) => call)).toMatchObject({ problem: { line: 7 } })
  })

  it.each([
    ['{name: DB_HOST, value: postgress}', 2],
    ['{name: DB_HOST, value: postgres}, {name: DB_PORT, value: "5433"}', 4],
    ['{name: DB_HOST, valueFrom: {secretKeyRef: {name: a, key: host}}}', 9],
  ])('have the line of the wrong value in %s', (env, line) => {
    const at = 'spec.template.spec.containers.0.env'
    const fieldLines = { [`${at}.0`]: 1, [`${at}.0.value`]: 2, [`${at}.1.value`]: 4 }
    const secret = make('Secret', 'a', 'stringData: {host: postgress}')
    const drafts = [
      { object: workload('web', `{image: acme/app, env: [${env}]}`), fieldLines },
      { object: secret, fieldLines: { 'stringData.host': 9 } },
    ]
    expect(graphOf([], { drafts }).edges.find(({ call }) => call)?.problem?.line).toBe(line)
  })

  it("aren't red if an operator may create the Service", () => {
    const object = make('Cluster', 'orders', 'apiVersion: postgresql.cnpg.io/v1')
    expect(calls([workload('web', app('DB_HOST=orders-rw')), object])).toEqual([
      'orders-rw (guessed): unchecked',
    ])
  })

  it('merge with observed calls', () => {
    const observed = ['cache', 'postgres'].map((name) => [WEB, `Service default/${name}`] as const)
    const text = toMermaid(withCalls(graphOf([workload('web', app(), 'cache')]), observed))
    expect(text.match(/calls[^"]*/g)).toEqual(['calls #58;6379, annotated', 'calls'])
  })
})

it('counts the gray calls that requests reach', () => {
  const graph = graphOf([
    service('web', 80),
    service('api', 80),
    workload('web', app(), 'api, a.example.com'),
    workload('api', app(), 'web, b.example.com'),
    workload('job', app(), 'c.example.com'),
  ])
  expect(unsimulatedCalls(graph, ['Service default/web'])).toEqual([
    'a.example.com',
    'b.example.com',
  ])
})

it('searches again only after a workload, its configuration or a Service has changed', () => {
  const web = workload('web', '{image: acme/app, envFrom: [{configMapRef: {name: a}}]}')
  const config = (host: string) => make('ConfigMap', 'a', `data: {DB_HOST: ${host}}`)
  const objects = [...backends, web, config('postgres')]
  const search = (...manifests: KubeObject[]) => {
    const index = plannedIndex(objects, [web, ...manifests])
    return searchCalls(index.entries.get(WEB)!.object!, index).calls
  }
  const first = search()
  expect(search(workload('other', app()))).toBe(first)
  expect(search(config('cache'))).toMatchObject([{ call: { host: 'cache' } }])
  expect(search()).toBe(first)
  expect(search(service('postgres', 1))).toMatchObject([{ call: { port: 1 } }])
})

it('finishes a slow search in later tasks', () => {
  vi.useFakeTimers()
  let nowMs = 0
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 30))
  onTestFinished(() => {
    clock.mockRestore()
    vi.useRealTimers()
  })
  const callers = ['a', 'b', 'c'].map((name) => workload(name, app(), 'cache'))
  const searches = new CallSearches()
  expect(calls(callers, { searchCalls: searches.begin() }).length).toBeLessThan(3)
  vi.runAllTimers()
  expect(searches.version).toBe(1)
  expect(calls(callers, { searchCalls: searches.begin() })).toHaveLength(3)
})

describe('edits', () => {
  function edit(web: KubeObject, change: CallEdit['change'], name: string) {
    const to = { id: `Service default/${name}`, namespace: 'default', name }
    const secret = make('Secret', 'a', 'stringData: {API_URL: "https://private.example.com"}')
    return annotationAfter(web, { from: WEB, to, change }, new GraphIndex([...backends, secret]))
  }

  it.each([
    ['add', 'cache', 'postgres:5432, cache:6379'],
    ['optional', 'postgres', 'postgres:5432 optional'],
    ['remove', 'postgres', ''],
  ] as const)('%s %s', (change, name, value) => {
    const containers = [app('DB_HOST=postgres'), app('DB_HOST=postgres')].join()
    expect(edit(workload('web', containers), change, name)).toEqual({ value })
  })

  it("keep a gray host only if it stays gray, and isn't a Secret's", () => {
    const container = app('MAIL_HOST=mailer', 'PAY_URL=https://pay.example.com')
    const web = workload('web', container.replace('{', '{envFrom: [{secretRef: {name: a}}], '))
    expect(edit(web, 'add', 'cache')).toEqual({ value: 'cache:6379, pay.example.com:443' })
  })

  it("don't overwrite an annotation that has a mistake", () => {
    expect(edit(workload('web', app(), 'postgres maybe'), 'add', 'cache')).toEqual({
      error: expect.stringContaining("“postgres maybe” isn't a call"),
    })
  })

  it("offer the Services that a workload doesn't call or belong to", () => {
    const graph = graphOf([service('web', 80), workload('web', app(), 'postgres')])
    expect(callableServices(graph, WEB).map(({ name }) => name)).toEqual(['cache'])
  })
})
