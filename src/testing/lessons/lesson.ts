import type { ClusterSpec } from '../../lab/spec'
import type { Classroom } from './classroom'

/** What is done to a cluster and when, as data and calls: no page is needed to play it. */
export interface Lesson {
  readonly title: string
  readonly spec?: Partial<ClusterSpec>
  play(room: Classroom): void
}

/** A workload with a template of pods, in short. */
export function workload(kind: string, name: string, pods: string, more = ''): string {
  return `
apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${name}, namespace: default }
spec:
  selector: { matchLabels: { app: ${name} } }
  ${more}
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: web, ${pods} }] }
`
}

/** A Deployment's patch to another image. */
export function image(name: string): object {
  return { spec: { template: { spec: { containers: [{ name: 'web', image: name }] } } } }
}
