/** A Monaco snippet for a complete Kubernetes object. `${1:…}` marks a placeholder. */
export interface Snippet {
  readonly kind: string
  readonly detail: string
  readonly body: string
}

const pod = (indent: string, command = false) =>
  `${indent}containers:
${indent}  - name: \${2:main}
${indent}    image: \${3:${command ? 'busybox:1.36' : 'nginx:1.27'}}
${command ? `${indent}    command: ["sh", "-c", "\${4:echo done}"]\n` : `${indent}    ports:\n${indent}      - containerPort: \${4:80}\n`}`

const template = (indent: string) =>
  `${indent}selector:
${indent}  matchLabels:
${indent}    app: $1
${indent}template:
${indent}  metadata:
${indent}    labels:
${indent}      app: $1
${indent}  spec:
${pod(`${indent}    `)}`

function object(apiVersion: string, kind: string, rest = ''): string {
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: \${1:web}\n${rest}`
}

const job = (indent: string) =>
  `${indent}template:
${indent}  spec:
${indent}    restartPolicy: Never
${pod(`${indent}    `, true)}`

/** The snippets that are suggested in an empty YAML document. */
export const snippets: readonly Snippet[] = [
  {
    kind: 'Deployment',
    detail: 'Keeps pods running and rolls out changes',
    body: object('apps/v1', 'Deployment', `spec:\n  replicas: \${5:3}\n${template('  ')}`),
  },
  {
    kind: 'Service',
    detail: 'One address for a set of pods',
    body: object(
      'v1',
      'Service',
      `spec:\n  selector:\n    app: $1\n  ports:\n    - port: \${2:80}\n      targetPort: \${3:80}\n`,
    ),
  },
  {
    kind: 'Pod',
    detail: 'One or more containers on a node',
    body: object('v1', 'Pod', `  labels:\n    app: $1\nspec:\n${pod('  ')}`),
  },
  {
    kind: 'StatefulSet',
    detail: 'Pods with stable names',
    body: object(
      'apps/v1',
      'StatefulSet',
      `spec:\n  serviceName: $1\n  replicas: \${5:3}\n${template('  ')}`,
    ),
  },
  {
    kind: 'DaemonSet',
    detail: 'One pod per node',
    body: object('apps/v1', 'DaemonSet', `spec:\n${template('  ')}`),
  },
  {
    kind: 'Job',
    detail: 'Runs pods to completion',
    body: object('batch/v1', 'Job', `spec:\n${job('  ')}`),
  },
  {
    kind: 'CronJob',
    detail: 'Runs Jobs on a schedule',
    body: object(
      'batch/v1',
      'CronJob',
      `spec:\n  schedule: "\${5:*/5 * * * *}"\n  jobTemplate:\n    spec:\n${job('      ')}`,
    ),
  },
  {
    kind: 'ConfigMap',
    detail: 'Configuration for containers',
    body: object('v1', 'ConfigMap', `data:\n  \${2:KEY}: \${3:value}\n`),
  },
  {
    kind: 'Secret',
    detail: 'Passwords, tokens and keys',
    body: object('v1', 'Secret', `stringData:\n  \${2:password}: \${3:change-me}\n`),
  },
  { kind: 'Namespace', detail: 'A separate group of objects', body: object('v1', 'Namespace') },
  {
    kind: 'PodDisruptionBudget',
    detail: 'Limits how many pods can be down at once',
    body: object(
      'policy/v1',
      'PodDisruptionBudget',
      `spec:\n  minAvailable: \${2:1}\n  selector:\n    matchLabels:\n      app: $1\n`,
    ),
  },
]

/** Expands a snippet with the default value of every placeholder. */
export function expandSnippet(body: string): string {
  const values = new Map(
    [...body.matchAll(/\$\{(\d+):([^}]*)\}/g)].map(([, id, text]) => [id, text]),
  )
  return body
    .replace(/\$\{\d+:([^}]*)\}/g, '$1')
    .replace(/\$(\d+)/g, (_all, id: string) => values.get(id) ?? '')
}
