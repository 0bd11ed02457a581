import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { DemoRunner } from './demo-runner'

/** A script of commands and API requests at fixed virtual times. It runs without the page. */
export interface Demo {
  readonly title: string
  readonly spec?: Partial<ClusterSpec>
  play(runner: DemoRunner): void
}

/**
 * Returns the manifest of a workload with one container. `container` holds the container's YAML
 * fields, and `extraSpec` more fields of the workload's spec.
 */
export function workload(kind: string, name: string, container: string, extraSpec = ''): string {
  return `
apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${name}, namespace: default }
spec:
  selector: { matchLabels: { app: ${name} } }
  ${extraSpec}
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: web, ${container} }] }
`
}

/** Returns a patch that changes the image of a Deployment's `web` container. */
export function imagePatch(name: string): object {
  return { spec: { template: { spec: { containers: [{ name: 'web', image: name }] } } } }
}
