import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import type { ObjectOutcome } from '#engine/client/connection'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { objectArgs } from '../objects/object-args'
import { interpretDryRun } from './dry-run'
import { notesOf } from './notes'
import { hasControlCharacters, scriptOf, stepsOf } from './steps'
import type { ReviewedWrite } from './write'

const attachment = {
  context: 'my prod',
  server: 'prod:6443',
  namespaces: [],
  defaultNamespace: 'shop',
  allowsWrites: true,
}

function apply(...documents: readonly string[]): ReviewedWrite {
  const text = documents.join('\n---\n')
  const manifest = { text, objects: parseManifest(text).documents, newDefinitions: [] }
  return { args: ['apply', '-f', '-'], manifest }
}

const namespace = '{apiVersion: v1, kind: Namespace, metadata: {name: tea}}'
const inTea = '{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: tea}}'
const nowhere = '{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}'

describe('the script', () => {
  it('has one command with -n for each namespace of a manifest', () => {
    const steps = stepsOf(apply(namespace, inTea, nowhere), 'shop')
    expect(steps.map(({ firstIndex }) => firstIndex)).toEqual([0, 2])
    expect(scriptOf(steps, attachment).split('\n')).toEqual([
      "kubectl --context 'my prod' apply -f - -n tea <<'EOF'",
      namespace,
      '---',
      inTea,
      'EOF',
      "kubectl --context 'my prod' apply -f - -n shop <<'EOF'",
      nowhere,
      'EOF',
    ])
  })

  it("names the kubeconfig, and ends its input with a word that the input doesn't contain", () => {
    const steps = [{ args: ['create'], stdin: 'EOF\nEOF_2\n', firstIndex: 0 }]
    expect(scriptOf(steps, { ...attachment, kubeconfig: "/it's" })).toBe(
      "kubectl --kubeconfig '/it'\\''s' --context 'my prod' create <<'EOF_3'\nEOF\nEOF_2\nEOF_3",
    )
  })

  it("doesn't let a name pass for a flag, or a custom kind for a built-in one", () => {
    const path = '/apis/rbac.authorization.k8s.io/v1/clusterroles/--all'
    expect(objectArgs(path)).toEqual(['clusterrole/--all'])
    const service = '/apis/serving.knative.dev/v1/namespaces/tea/services/pot'
    expect(objectArgs(service, true)).toEqual(['services.serving.knative.dev', 'pot', '-n', 'tea'])
  })

  it('may contain tabs and line breaks, but no other control character', () => {
    expect(['a\tb\r\né', 'a\x03', '\x1b[201~'].map(hasControlCharacters)).toEqual([
      false,
      true,
      true,
    ])
  })
})

it('notes the default namespace, and a manifest from another cluster', () => {
  const from = (origin: string) => apply(`# Read from the context ${origin}\n${namespace}`, nowhere)
  const implicit = { tone: 'note', text: 'ConfigMap b names no namespace, so shop is used.' }
  expect(notesOf(from('my prod (prod:6443)'), attachment)).toEqual([implicit])
  expect(notesOf(from('test (test:6443)'), attachment)).toEqual([
    { tone: 'warning', text: expect.stringContaining('read from test (test:6443), not') },
    implicit,
  ])
})

describe('a failed dry run', () => {
  const failed = { code: 1, stderr: 'Warning: old\nerror: failed\n' }
  const created = (index: number) => ({
    index,
    path: '/api/v1/namespaces/tea',
    operation: 'created',
  })
  const missing = (index: number, name = 'tea'): ObjectOutcome => ({
    index,
    failure: { reason: 'NotFound', message: 'not found', details: { kind: 'namespaces', name } },
  })

  it.each([
    ['the manifest creates the namespace first', [created(0), missing(1)], true],
    ['the manifest creates the namespace too late', [missing(0), created(1)], false],
    ['another namespace is missing', [created(0), missing(1, 'coffee')], false],
    ['kubectl stopped early', [created(0)], false],
  ])('when %s', (_, outcomes, isConfirmable) => {
    const dryRun = interpretDryRun(apply(namespace, inTea), outcomes, failed)
    expect(dryRun).toMatchObject({ isConfirmable, warnings: ['old'] })
  })

  it("leaves the quoted patch out of the API server's message", () => {
    const message = '"" is invalid: patch: Invalid value: "map[a:\\"b\\"]": unknown field "a"'
    const { changes } = interpretDryRun(apply(inTea), [{ index: 0, failure: { message } }], failed)
    expect(changes).toMatchObject([{ title: 'ConfigMap a', error: 'unknown field "a"' }])
  })

  it.each([
    ['created', true],
    ['unchanged', false],
  ])("when the unknown kind's CRD is %s", (operation, isConfirmable) => {
    const write = apply(
      '{kind: CustomResourceDefinition, metadata: {name: pots.tea.io}, spec: {group: tea.io, names: {kind: Pot}}}',
      '{apiVersion: tea.io/v1, kind: Pot, metadata: {name: a}}',
    )
    const after = write.manifest?.objects[0]?.value as unknown as KubeObject
    const outcomes = [
      { index: 1, failure: { reason: 'NoKindMatch', message: 'no matches' } },
      { index: 0, operation, after },
    ]
    expect(interpretDryRun(write, outcomes, failed)).toMatchObject({ isConfirmable })
  })
})
