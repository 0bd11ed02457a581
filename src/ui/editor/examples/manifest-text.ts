// Builders for the YAML of the example manifests.

interface DeploymentOptions {
  readonly name: string
  readonly replicas: number
  /** The pod's container list as unindented YAML, starting with the first `- `. */
  readonly containers: string
  /** Pod spec fields other than `containers`, as unindented YAML. */
  readonly pod?: string
  /**
   * Deployment spec fields other than `replicas`, `selector` and `template`, as unindented YAML.
   */
  readonly spec?: string
  /** Extra labels for both the selector and the pod template, as unindented YAML. */
  readonly labels?: string
  readonly namespace?: string
}

export function indent(text: string, spaces: number): string {
  return text
    .trim()
    .split('\n')
    .map((line) => (line === '' ? '' : ' '.repeat(spaces) + line))
    .join('\n')
}

const block = (text: string | undefined, spaces: number): string =>
  text === undefined ? '' : `${indent(text, spaces)}\n`

/** Returns the YAML of a Deployment whose pods have the label `app: <name>`. */
export function deployment(parts: DeploymentOptions): string {
  const { name, replicas, containers, pod, spec, labels, namespace } = parts
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
${namespace === undefined ? '' : `  namespace: ${namespace}\n`}spec:
  replicas: ${replicas}
${block(spec, 2)}  selector:
    matchLabels:
      app: ${name}
${block(labels, 6)}  template:
    metadata:
      labels:
        app: ${name}
${block(labels, 8)}    spec:
${block(pod, 6)}      containers:
${block(containers, 8)}`
}

/** Returns the YAML of a Service on port 80 that selects `app: <name>`. */
export function service(name: string, spec = ''): string {
  return `apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
${block(spec === '' ? undefined : spec, 2)}  selector:
    app: ${name}
  ports:
    - port: 80
`
}

/** Joins YAML documents into one manifest, separated by `---`. */
export function documents(...parts: readonly string[]): string {
  return parts.map((part) => `${part.trim()}\n`).join('---\n')
}

/** The YAML of an nginx container with a readiness probe. */
export const NGINX = `
- name: nginx
  image: nginx:1.27
  ports:
    - containerPort: 80
  readinessProbe:
    httpGet:
      path: /
      port: 80
`
