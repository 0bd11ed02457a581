import { expect, it } from 'vitest'
import { describeRefused, errorsIn } from './refused-objects'

it("finds the refused objects in a terminal's text", () => {
  const lines = [
    'errorpage.example.com/missing created',
    'Warning: spec.SessionAffinity is ignored for headless services',
    'Error from server (Invalid): error when applying patch:',
    '{"spec":{"replicas":-1}}',
    'to:',
    'Resource: "apps/v1, Resource=deployments", GroupVersionKind: "apps/v1, Kind=Deployment"',
    'Name: "web", Namespace: "default"',
    'for: "a.yaml": error when patching "a.yaml": Deployment.apps "web" is invalid: spec.replicas',
    'The Service "db" is invalid: ',
    '* spec.ports: Required value',
    '~ $ ',
  ]
  expect(describeRefused(errorsIn(lines.join('\r\n')))).toEqual([
    'Deployment web was refused: spec.replicas.',
    'Service db was refused: spec.ports: Required value.',
  ])
})

const denied =
  'Error from server: error when creating "a.yaml": admission webhook "a.test" denied the request:'

it.each([
  ['a long value', `${denied} path /${'a'.repeat(5_000)} needs a type`],
  ['a line break', `${denied} \n\nrule one:\n  the path needs a type`],
  ['an example', `The Pod "a" is invalid: [name: bad (e.g. 'a', regex is '(a)?'), b needs a type`],
])('keeps the reason after %s', (_, error) => {
  expect(describeRefused(`${error}\n${denied} no\n`)).toEqual([
    expect.stringMatching(/^.{1,700} needs a type\.$/),
    expect.stringMatching(/request: no\.$/),
  ])
})
