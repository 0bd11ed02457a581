// Builds the Kubernetes objects that the Add menu, the editor's completion and the fixes of What if? share.
import { type Editable, type EditableText, noted, tabStop } from './draft'

export interface Metadata {
  readonly name: EditableText
  readonly namespace?: string | undefined
}

type Count = number | Editable<number>

export const object = (apiVersion: string, kind: string, metadata: object, rest: object = {}) => ({
  apiVersion,
  kind,
  metadata,
  ...rest,
})

export const pod = (metadata: Metadata, spec: object) =>
  object('v1', 'Pod', { ...metadata, labels: { app: metadata.name } }, { spec })

const template = ({ name }: Metadata, spec: object) =>
  noted('Each pod is made from this', { metadata: { labels: { app: name } }, spec })

/** Builds a workload with a selector and a pod template. Other `fields`, such as `replicas`, come first in its spec. */
export function controller(
  kind: 'Deployment' | 'StatefulSet' | 'DaemonSet',
  metadata: Metadata,
  { podSpec, ...fields }: { readonly podSpec: object; readonly [field: string]: unknown },
) {
  const selector = noted('Finds its pods by this label', { matchLabels: { app: metadata.name } })
  const spec = { ...fields, selector, template: template(metadata, podSpec) }
  return object('apps/v1', kind, metadata, { spec })
}

const jobSpec = (metadata: Metadata, podSpec: object) => ({
  template: template(metadata, { restartPolicy: 'Never', ...podSpec }),
})

export const job = (metadata: Metadata, podSpec: object) =>
  object('batch/v1', 'Job', metadata, { spec: jobSpec(metadata, podSpec) })

export function cronJob(metadata: Metadata, podSpec: object) {
  const schedule = noted('When it runs. Five stars mean every minute', tabStop('* * * * *'))
  const spec = { schedule, jobTemplate: { spec: jobSpec(metadata, podSpec) } }
  return object('batch/v1', 'CronJob', metadata, { spec })
}

export const namespace = (name: EditableText) => object('v1', 'Namespace', { name })

export const service = (metadata: Metadata, spec: object) =>
  object('v1', 'Service', metadata, { spec })

export const configMap = (metadata: Metadata) =>
  object('v1', 'ConfigMap', metadata, { data: { GREETING: tabStop('hello') } })

export const secret = (metadata: Metadata) =>
  object('v1', 'Secret', metadata, {
    stringData: { password: noted('Replace this with your own password', tabStop('change-me')) },
  })

export const passwordVariable = (name: EditableText, secretName: EditableText) =>
  noted('Takes the password from the Secret', {
    name,
    valueFrom: { secretKeyRef: { name: secretName, key: 'password' } },
  })

export const claimSpec = (storageClassName?: string) => ({
  accessModes: noted('One node at a time can use it', ['ReadWriteOnce']),
  storageClassName,
  resources: { requests: { storage: tabStop('1Gi') } },
})

export const claim = (metadata: Metadata, storageClassName?: string) =>
  object('v1', 'PersistentVolumeClaim', metadata, { spec: claimSpec(storageClassName) })

export const budget = (metadata: Metadata, selector: object | undefined) =>
  object('policy/v1', 'PodDisruptionBudget', metadata, {
    spec: { maxUnavailable: tabStop(1), selector },
  })

export const portCheck = (port: Count | undefined) => ({ tcpSocket: { port } })

export interface IngressRoute {
  readonly className: string
  readonly host: string
  readonly service: EditableText
  readonly port: Count
}

export function ingress(
  metadata: Metadata,
  { className, host, service: name, port }: IngressRoute,
) {
  const backend = noted('The Service that gets the requests', {
    service: { name, port: { number: port } },
  })
  const http = { paths: [{ path: tabStop('/'), pathType: 'Prefix', backend }] }
  const rules = [noted('The name that visitors type', { host: tabStop(host), http })]
  const spec = { ingressClassName: className, rules }
  return object('networking.k8s.io/v1', 'Ingress', metadata, { spec })
}
