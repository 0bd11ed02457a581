// A starter object of each common kind, for the editor's completion. None depends on the user's other objects.
import type { Skeleton } from './addition'
import * as build from './builders'
import { type Editable, planOf, tabStop } from './draft'
import { nginx, shell } from './images'
import { namesOfKind } from './kind-names'

type Builder = (metadata: { readonly name: Editable }) => { readonly kind: string }

function skeleton(detail: string, builder: Builder, name = 'web'): Skeleton {
  const object = builder({ name: tabStop(name) })
  const { objects, tabStops } = planOf({ objects: [object], summary: detail }, 0)
  return { kindNames: namesOfKind(object.kind), detail, objects, tabStops }
}

const server = () => ({ containers: [{ ...nginx(), ports: [{ containerPort: tabStop(80) }] }] })
const task = () => ({ containers: [shell('main', 'echo done')] })

export const skeletons: readonly Skeleton[] = [
  skeleton('Keeps pods running and rolls out changes', (metadata) =>
    build.controller('Deployment', metadata, { replicas: tabStop(3), podSpec: server() }),
  ),
  skeleton('One address for a set of pods', (metadata) =>
    build.service(metadata, {
      selector: { app: tabStop('web') },
      ports: [{ port: tabStop(80), targetPort: tabStop(80) }],
    }),
  ),
  skeleton('One or more containers on a node', (metadata) => build.pod(metadata, server())),
  skeleton('Pods with stable names', (metadata) =>
    build.controller('StatefulSet', metadata, {
      serviceName: metadata.name,
      replicas: tabStop(3),
      podSpec: server(),
    }),
  ),
  skeleton('One pod per node', (metadata) =>
    build.controller('DaemonSet', metadata, { podSpec: server() }),
  ),
  skeleton('Runs pods to completion', (metadata) => build.job(metadata, task()), 'task'),
  skeleton('Runs Jobs on a schedule', (metadata) => build.cronJob(metadata, task()), 'task'),
  skeleton('Configuration for containers', build.configMap),
  skeleton('Passwords, tokens and keys', build.secret),
  skeleton('A disk that outlives its pod', build.claim, 'data'),
  skeleton('Routes HTTP requests from outside to Services', (metadata) =>
    build.ingress(metadata, {
      className: 'nginx',
      host: 'web.test',
      service: tabStop('web'),
      port: tabStop(80),
    }),
  ),
  skeleton('A separate group of objects', ({ name }) => build.namespace(name)),
  skeleton('Limits how many pods can be down at once', (metadata) =>
    build.budget(metadata, { matchLabels: { app: tabStop('web') } }),
  ),
]
