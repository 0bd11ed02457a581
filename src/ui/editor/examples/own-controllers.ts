import type { Example } from './example'
import { deployment } from './manifest-text'

/** Returns a CRD whose spec has `replicas` and `image`, and one object of its kind. */
function customResource(kind: string, name: string, hasStatus: boolean): string {
  const plural = `${kind.toLowerCase()}s`
  const status = `
            status:
              type: object
              properties:
                ready: {type: integer}
      subresources:
        status: {}
      additionalPrinterColumns:
        - {name: Desired, type: integer, jsonPath: .spec.replicas}
        - {name: Ready, type: integer, jsonPath: .status.ready}`
  return `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ${plural}.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: ${kind}, plural: ${plural}}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              properties:
                replicas: {type: integer, minimum: 0, default: 1}
                image: {type: string, default: "nginx:1.27"}${hasStatus ? status : ''}
---
apiVersion: example.com/v1
kind: ${kind}
metadata:
  name: ${name}
spec:
  replicas: 2
`
}

const podSet = `export const watches = {
  for: 'podsets.example.com',
  owns: ['pods'],
}

export async function reconcile({ namespace, name }, k8s) {
  const set = await k8s.get('podsets', name, { namespace })
  if (!set || set.metadata.deletionTimestamp) return
  const labels = { app: name, podset: name }
  const all = await k8s.list('pods', { namespace, labelSelector: labels })
  const pods = all.filter(isActive)

  // One step is enough, because each change of a pod queues its owner.
  // A stale cache can cause a step too many, which a later one undoes.
  if (pods.length < set.spec.replicas) {
    await k8s.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { generateName: name + '-', labels },
      spec: { containers: [{ name: 'app', image: set.spec.image }] },
    }, { owner: set })
  } else if (pods.length > set.spec.replicas) {
    await k8s.delete('pods', pods.at(-1).metadata.name, { namespace })
  }
}

const isActive = (pod) =>
  !pod.metadata.deletionTimestamp && pod.status.phase !== 'Failed'
`

const website = `const SPARE_PODS = 0

export const watches = {
  for: 'websites.example.com',
  owns: ['deployments', 'services'],
}

export async function reconcile({ namespace, name }, k8s) {
  const site = await k8s.get('websites', name, { namespace })
  if (!site || site.metadata.deletionTimestamp) return
  const labels = { app: name }

  const deployment = await k8s.apply({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      replicas: site.spec.replicas + SPARE_PODS,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'web', image: site.spec.image }] },
      },
    },
  }, { owner: site })

  await k8s.apply({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { selector: labels, ports: [{ port: 80 }] },
  }, { owner: site })

  const ready = deployment.status.readyReplicas ?? 0
  if (site.status?.ready === ready) return
  await k8s.updateStatus({ ...site, status: { ready } })
  console.log(name, 'ready pods:', ready)
}
`

const scheduler = `const pick = (names) => names.at(0)

export const watches = { for: 'pods' }

export async function reconcile({ namespace, name }, k8s) {
  const pod = await k8s.get('pods', name, { namespace })
  if (pod?.spec.schedulerName !== 'packer' || pod.spec.nodeName) return

  // Cordoned and unready nodes have taints. Free CPU and memory aren't checked.
  const names = (await k8s.list('nodes'))
    .filter((node) => !node.spec.taints?.length)
    .map((node) => node.metadata.name)
  if (names.length === 0) return { requeueAfter: '10s' }

  const nodeName = pick(names.sort())
  await k8s.bind(pod, nodeName)
  await k8s.event(pod, 'Scheduled', 'Packed onto ' + nodeName)
}
`

export const ownControllers: readonly Example[] = [
  {
    id: 'podset',
    topic: 'Extending the API',
    title: 'Write a controller: a small ReplicaSet',
    watch:
      'The script keeps two pods for the PodSet `demo`. Delete one, or change `replicas` in `podset.yaml`.',
    yaml: customResource('PodSet', 'demo', false),
    script: podSet,
  },
  {
    id: 'website',
    topic: 'Extending the API',
    title: 'Write an operator for a Website',
    watch:
      'The script turns the Website `blog` into a Deployment and a Service. Set `SPARE_PODS` to 1, and run it again.',
    yaml: customResource('Website', 'blog', true),
    script: website,
  },
  {
    id: 'packer',
    topic: 'Extending the API',
    title: 'Write a scheduler',
    watch:
      'The script binds the pods of `packed` to the first node without taints. Change `at(0)` to `at(-1)`, run it again, and delete a pod.',
    yaml: deployment({
      name: 'packed',
      replicas: 3,
      pod: 'schedulerName: packer',
      containers: '- name: nginx\n  image: nginx:1.27',
    }),
    script: scheduler,
  },
]
