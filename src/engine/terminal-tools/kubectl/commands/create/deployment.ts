// `kubectl create deployment`. Mirrors `CreateDeploymentOptions.createDeployment` in
// k8s.io/kubectl.
import { randomSuffix } from '../../../../api/kinds/generate-name'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { commandFromArgs, createSubcommand, metadataOf } from './subcommand'

export const createDeployment = createSubcommand('create deployment', {
  resource: 'deployments',
  errorPrefix: 'failed to create deployment: ',
  requiredFlags: ['image'],
  build(call, name) {
    const labels = { app: name }
    return {
      kind: 'Deployment',
      apiVersion: 'apps/v1',
      metadata: { ...metadataOf(call, name), labels },
      spec: {
        replicas: call.flags.number('replicas'),
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: containersOf(call) } },
        strategy: {},
      },
      status: {},
    }
  },
})

function containersOf(call: Call): readonly object[] {
  const images = call.flags.list('image')
  const command = commandFromArgs(call)
  const port = call.flags.number('port')
  if (images.length > 1 && command.length > 0) {
    throw new CliFailure('cannot specify multiple --image options and command')
  }
  return images.map((image, index) => ({
    name: containerName(call, image),
    image,
    ...(command.length > 0 ? { command } : {}),
    ...(port >= 0 && index === 0 ? { ports: [{ containerPort: port }] } : {}),
    resources: {},
  }))
}

/**
 * Derives a container name from an image: `registry:5000/library/nginx:1.29@sha256:…` gives
 * `nginx`. A name with `_` or `.` gets dashes instead, and a random suffix.
 */
function containerName({ env }: Call, image: string): string {
  const last = image.slice(image.lastIndexOf('/') + 1)
  const [name = ''] = last.split(/[:@]/)
  if (!/[_.]/.test(name)) return name
  return `${name.replace(/[_.]/g, '-')}-${randomSuffix((below) => env.random(below))}`
}
