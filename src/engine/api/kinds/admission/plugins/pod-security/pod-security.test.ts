import { expect, it } from 'vitest'
import { testAttributes, testContext } from '../../../../../../testing/fixtures/admission-fixture'
import type { Namespace, Pod, PodSpec } from '../../../../generated/core-v1'
import type { KubeObject } from '../../../../object'
import { DEPLOYMENTS, NAMESPACES, PODS } from '../../../../resources'
import type { AdmissionVerdict } from '../../plugin'
import { podSecurity } from './pod-security'

const labels = (mode: string, level: string, version?: string) => ({
  [`pod-security.kubernetes.io/${mode}`]: level,
  ...(version ? { [`pod-security.kubernetes.io/${mode}-version`]: version } : {}),
})

const podWith = (spec: Partial<PodSpec>): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'c', image: 'nginx' }], ...spec } as PodSpec,
  status: {},
})

type Labels = { readonly [label: string]: string }

const contextWith = (labels: Labels) =>
  testContext({ namespaces: [{ metadata: { name: 'default', labels } }] })

function rejectionOf(object: Pod, policy: Labels) {
  const verdict = podSecurity().validate!(
    testAttributes(PODS, { object }),
    contextWith(policy),
  ) as AdmissionVerdict
  return verdict.ok ? undefined : verdict.status.message!.split('is forbidden: ')[1]
}

const hardened = {
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
}

it('lists every violation of the restricted level by a pod without a security context', () => {
  expect(rejectionOf(podWith({}), labels('enforce', 'restricted'))).toBe(
    'violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "c" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "c" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "c" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "c" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")',
  )
  const safe = podWith({ containers: [{ name: 'c', image: 'nginx', securityContext: hardened }] })
  expect(rejectionOf(safe, labels('enforce', 'restricted'))).toBeUndefined()
})

it.each<[Partial<PodSpec>, string]>([
  [{ hostNetwork: true, hostPID: true }, 'host namespaces (hostNetwork=true, hostPID=true)'],
  [{ volumes: [{ name: 'v', hostPath: { path: '/' } }] }, 'hostPath volumes (volume "v")'],
  [
    { containers: [{ name: 'a', image: 'x', ports: [{ containerPort: 80, hostPort: 80 }] }] },
    'hostPort (container "a" uses hostPort 80)',
  ],
  [
    { containers: [{ name: 'a', image: 'x', securityContext: { privileged: true } }] },
    'privileged (container "a" must not set securityContext.privileged=true)',
  ],
  [
    {
      containers: ['a', 'b'].map((name) => ({
        name,
        image: 'x',
        securityContext: { capabilities: { add: ['SYS_ADMIN'] } },
      })),
    },
    'non-default capabilities (containers "a", "b" must not include "SYS_ADMIN" in securityContext.capabilities.add)',
  ],
  [
    { securityContext: { sysctls: [{ name: 'kernel.msgmax', value: '1' }] } },
    'forbidden sysctls (kernel.msgmax)',
  ],
])('reports the baseline violation of %j', (spec, expected) => {
  expect(rejectionOf(podWith(spec), labels('enforce', 'baseline'))).toBe(
    `violates PodSecurity "baseline:latest": ${expected}`,
  )
})

it('only warns about workload templates, using the pinned policy version', () => {
  const context = contextWith(labels('enforce', 'restricted', 'v1.7'))
  const { spec, metadata } = podWith({})
  const deployment = { kind: 'Deployment', metadata, spec: { template: { spec } } }
  const attributes = testAttributes(DEPLOYMENTS, { object: deployment as KubeObject })
  expect(podSecurity().validate!(attributes, context)).toEqual({ ok: true })
  expect(context).toMatchObject({
    warnings: [
      'would violate PodSecurity "restricted:v1.7": runAsNonRoot != true (pod or container "c" must set securityContext.runAsNonRoot=true)',
    ],
  })
})

it('warns about existing pods that violate a stricter enforce level', () => {
  const old = { metadata: { name: 'shop' } } as Namespace
  const strict = { metadata: { name: 'shop', labels: labels('enforce', 'baseline') } } as Namespace
  const pods = ['b', 'a'].map((name) => ({
    ...podWith({ hostPID: true }),
    metadata: { name, namespace: 'shop' },
  }))
  const warningsOf = (object: Namespace, oldObject: Namespace) => {
    const context = testContext({ pods })
    podSecurity().validate!(testAttributes(NAMESPACES, { object, oldObject }), context)
    return context.warnings
  }
  expect(warningsOf(strict, old)).toEqual([
    'existing pods in namespace "shop" violate the new PodSecurity enforce level "baseline:latest"',
    'a (and 1 other pod): host namespaces',
  ])
  expect(warningsOf(old, strict)).toEqual([])
})
