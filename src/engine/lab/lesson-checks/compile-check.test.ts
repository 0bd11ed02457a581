import { describe, expect, it } from 'vitest'
import { fromJson } from '../../api/cel/json-values'
import { compileCheck, statusOf, validateCheck } from './compile-check'
import type { CheckSources } from './functions'
import { labValue, type ReplayableState } from './lab-value'

const pod = {
  metadata: { namespace: 'shop', creationTimestamp: '1970-01-01T00:00:10Z', labels: { app: 'a' } },
  spec: { replicas: 3, memory: '1Gi', password: 'aGk=' },
}
const state = {
  time: 70_500_000,
  epochMs: 0,
  machines: [{ id: 'worker-1' }],
  traffic: [{ sent: 40, failed: 2, statuses: { 200: 38 } }],
} as unknown as ReplayableState

const sources: CheckSources = {
  query: () => fromJson(pod),
  track: (_, history) => history,
  ran: (words) => (words[0] === 'ls' ? { code: 0, output: words.join('|') } : undefined),
  lab: () => labValue(state, { ...state, time: 10_000_000 }),
}

describe('a check', () => {
  it.each([
    "get('pod a').metadata.namespace in ['shop', 7]",
    "get('pod a').?status.readyReplicas.orValue(0) == 0 && !has(get('pod a').status)",
    "get('pod a').metadata.labels == {'app': 'a'} && 'app' in old('pod a').metadata.labels",
    "get('pod a').spec.replicas == 3.0 && size('abc') == 3.0 && get('pod a').spec.replicas > 2.5",
    'lab.traffic[0].failed <= lab.traffic[0].sent * 0.05',
    "quantity(get('pod a').spec.memory) > quantity('1G')",
    "string(base64.decode(get('pod a').spec.password)) == 'hi'",
    "cel.bind(p, get('pod a'), p.spec.replicas + p.spec.replicas == 6)",
    "lab.now - timestamp(get('pod a').metadata.creationTimestamp) > duration('1m')",
    'lab.stepSeconds == 60 && lab.atStart.time == 10000000',
    'lab.rescales.size() == 0 && !has(lab.rescales) && lab.machines[0].pulls == []',
    "lab.traffic[0].statuses[200] == 38 && lab.traffic[0].statuses['404'] == 0",
    `ran('ls  "a b" c').output == 'ls|a b|c'`,
  ])('holds: %s', (source) => {
    expect(validateCheck(source)).toBeUndefined()
    expect(statusOf(compileCheck(source, sources))).toEqual({ holds: true })
  })

  it.each([
    ["get('pod a').status.phase == 'Running'", 'no such key: status'],
    ["ran('pwd').code == 0", 'no command that begins with "pwd" has finished in this step'],
    ["get('pod a').spec", 'a check must be true or false, but this is of type map'],
    ['lists.range(2000).all(a, lists.range(2000).all(b, true))', 'cost limit exceeded'],
  ])('is false because of an error: %s', (source, error) => {
    const status = statusOf(compileCheck(source, sources))
    expect(status).toEqual({ holds: false, error: expect.stringContaining(error) })
  })

  it.each([
    ['pods.size() == 1', "undeclared reference to 'pods' (at character 1)"],
    ["get('pods').items.count() == 1", "undeclared reference to 'count'"],
    ['lab.speed == 1', 'lab has no field "speed"'],
    ["ran('ls').stdout == ''", 'ran() has no field "stdout"'],
    ["get('kubectl get pods').items == []", 'write only what follows `kubectl get`'],
    ["get('pods --watch').items == []", 'unknown flag: --watch'],
    ["get('pod a -o name') == ''", 'remove -o'],
    ["get('pod a -l app=a') == null", 'name cannot be provided when a selector is specified'],
    ["ran('ls').output.matches('(')", 'missing closing )'],
    ['always(1)', 'this is of type int'],
    ['ever(true, true)', 'ever() takes one expression'],
    ["['a'].all(n, always(n == 'a'))", "always() can't use variables from outside it"],
    ["always(changes('cm --watch') == [])", 'unknown flag: --watch'],
    ["newRights().all(r, r.user == 'a')", 'newRights() has no field "user"'],
    ["release('web').config == {}", 'release() has no field "config"'],
    ["can('list pods')", 'write a verb, a resource and a user'],
    ["connection('a=b', 'a=c', 'http') == 'denied'", '"http" is not a port'],
    ["connection('a=b,c', 'a=c') == 'denied'", '"c" is not a label'],
    ["connection('a=b', 'a=c')", 'this is of type string'],
    ["size(get('pods').items)", 'this is of type int'],
  ])('can never hold: %s', (source, error) => {
    expect(validateCheck(source)).toContain(error)
  })
})
