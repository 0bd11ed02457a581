import type { Deployment } from '../../api/generated/apps-v1'
import type { Container, Service } from '../../api/generated/core-v1'
import { CONFIGMAPS, DEPLOYMENTS, SERVICES } from '../../api/resources'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { AddOn } from '../../terminal-tools/workstation/minikube/host'
import { ingressController, ingressNginxAddOn } from './ingress-nginx'
import type { Manifests } from './shared-manifests'

/** ingress-nginx as minikube's addon installs it: one pod, on the first node's ports 80 and 443. */
export function minikubeIngress(spec: ClusterSpec): AddOn {
  const { manifests, webhook } = ingressNginxAddOn(spec)
  return {
    manifests: manifests.flatMap(([ref, object]): Manifests => {
      if (ref === DEPLOYMENTS) {
        return [
          [CONFIGMAPS, { metadata: ingressController }],
          [ref, onHostPorts(object as Deployment)],
        ]
      }
      const { metadata, spec: { selector, ports } = {} } = object as Service
      if (ref !== SERVICES || metadata.name !== ingressController.name) return [[ref, object]]
      return [[ref, { metadata, spec: { type: 'NodePort', selector, ports } }]]
    }),
    whenReady: webhook,
    note: 'Ingresses respond at "minikube ip", and at 127.0.0.1 while "minikube tunnel" runs.',
  }
}

function onHostPorts({ metadata, spec }: Deployment): object {
  const { serviceAccountName, volumes, containers = [] } = spec?.template.spec ?? {}
  const { args = [], ports = [], ...container } = containers[0] as Container
  const controller = {
    ...container,
    // Without a `--publish-` flag, an Ingress gets the address of the controller's node.
    args: [
      ...args.filter((arg) => !arg.startsWith('--publish-')),
      '--watch-ingress-without-class=true',
    ],
    ports: ports.map((port) =>
      port.name === 'webhook' ? port : { ...port, hostPort: port.containerPort },
    ),
    resources: { requests: { cpu: '100m', memory: '90Mi' } },
  }
  const pod = {
    serviceAccountName,
    volumes,
    containers: [controller],
    nodeSelector: { 'kubernetes.io/os': 'linux', 'minikube.k8s.io/primary': 'true' },
    terminationGracePeriodSeconds: 0,
  }
  return { metadata, spec: { ...spec, replicas: 1, template: { ...spec?.template, spec: pod } } }
}
