import { expect, test } from 'vitest'
import { scenario } from '../../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../../testing/workstation/workstation'

const lab = scenario({ workers: 1 })
lab.boot()
const { type } = workstationAt(lab)

const names = '{range .items[*]}{.metadata.name}{"\\n"}{end}'

test.each([
  ['get nodes', /^NAME +STATUS +ROLES +AGE +VERSION\nmaster-1 +Ready/],
  [
    'get ns -o name',
    'namespace/default\nnamespace/kube-node-lease\nnamespace/kube-public\nnamespace/kube-system\n',
  ],
  [
    'get ns default --no-headers --show-labels',
    /^default +Active +\d+s +kubernetes.io\/metadata.name=default\n$/,
  ],
  [
    'get ns/default svc/kubernetes',
    /^NAME +STATUS +AGE\nnamespace\/default .*\n\nNAME +TYPE .*\nservice\/kubernetes /,
  ],
  [
    'get ns -A -o custom-columns=N:.metadata.name,X:.foo default',
    'N         X\ndefault   <none>\n',
  ],
  [
    `get ns -o jsonpath='${names}' --sort-by=.metadata.name`,
    'default\nkube-node-lease\nkube-public\nkube-system\n',
  ],
  [
    `get ns default -o go-template='{{.metadata.name}} {{len .spec.finalizers}} {{.a}}'`,
    'default 1 <no value>',
  ],
  ['get pods -o yaml', 'apiVersion: v1\nitems: []\nkind: List\nmetadata:\n  resourceVersion: ""\n'],
  ['get --raw /healthz', 'ok'],
])('%s', (line, stdout) => {
  expect(type(`kubectl ${line}`)).toEqual({
    stdout: typeof stdout === 'string' ? stdout : expect.stringMatching(stdout),
    stderr: '',
    exitCode: 0,
  })
})

test.each([
  ['get foo', `error: the server doesn't have a resource type "foo"`],
  ['get pods --foo', `error: unknown flag: --foo\nSee 'kubectl get --help' for usage.`],
  ['get pod x', 'Error from server (NotFound): pods "x" not found'],
  [
    'get pod x y',
    'Error from server (NotFound): pods "x" not found\nError from server (NotFound): pods "y" not found',
  ],
  ['get pod x -l a=b', 'error: name cannot be provided when a selector is specified'],
  ['get pods,svc -w', 'error: you may only specify a single resource type'],
  [`get ns -o jsonpath='{.items'`, 'error: error parsing jsonpath {.items, unclosed action'],
  [
    `get ns -o go-template='{{foo}}'`,
    'error: error parsing template {{foo}}, template: output:1: function "foo" not defined',
  ],
])('%s fails', (line, stderr) => {
  expect(type(`kubectl ${line}`)).toEqual({ stdout: '', stderr: `${stderr}\n`, exitCode: 1 })
})

test('an empty list is not an error', () => {
  expect(type('kubectl get pods')).toEqual({
    stdout: '',
    stderr: 'No resources found in default namespace.\n',
    exitCode: 0,
  })
})
