import { expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import { formatComponentLine } from './component-log'

const at = seconds(1_790_000_000) + 42

it.each([
  [
    'kube-scheduler',
    'lease.acquired',
    'kube-scheduler',
    'I0921 14:13:20.000042       1 leaderelection.go:271] "Successfully acquired lease" lock="kube-system/kube-scheduler"',
  ],
  [
    'kube-apiserver',
    'apiserver.ready',
    '',
    'I0921 14:13:20.000042       1 secure_serving.go:211] Serving securely on [::]:6443',
  ],
  [
    'kube-controller-manager',
    'node.disruption',
    'no node is ready',
    'I0921 14:13:20.000042       1 node.go:1] "no node is ready"',
  ],
  [
    'etcd',
    'program.version',
    '3.6.8-0',
    '{"level":"info","ts":"2026-09-21T14:13:20.000042Z","msg":"starting an etcd server","etcd-version":"3.6.8"}',
  ],
])('%s logs %s as the real component does', (program, kind, detail, line) => {
  expect(formatComponentLine(program, at, kind, detail)).toBe(line)
})
