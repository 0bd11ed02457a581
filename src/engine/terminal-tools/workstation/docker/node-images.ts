// The commands of minikube and kind that put images on nodes, without a registry.
import { dockerPlace } from '../../../lab/commands/docker'
import { fullNameOf, parseImageName } from '../../../node/runtime/images/image-name'
import type { Task } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import { defineFlags } from '../../../std/pflag/flags'
import { CliFailure } from '../../cobra/failure'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import { build } from './build'
import {
  checkReference,
  type DockerCall,
  daemonOf,
  daemonUrl,
  digestIn,
  imageTool,
  operandsOf,
  printStatus,
  setTag,
} from './call'

export const minikubeImage = imageTool('minikube image', {
  usage: `  minikube image load IMAGE                Copy an image from Docker or a registry to the nodes
  minikube image build -t NAME DIRECTORY   Build an image on the first node, or on --all
  minikube image ls                        List the images on the nodes
  minikube image rm IMAGE                  Remove an image from the nodes
`,
  commands: {
    build: {
      run: buildOnNodes,
      flags: defineFlags({ array: 'build-opt t|tag', bool: 'all', string: 'f|file n|node' }),
    },
    load: {
      run: load,
      flags: [
        ...defineFlags({ bool: 'daemon overwrite=true' }),
        ...defineUnreadFlags({ ignored: 'pull remote' }),
      ],
    },
    ls: { run: list, aliases: ['list'], flags: defineUnreadFlags({ ignored: 'format=' }) },
    rm: { run: remove, aliases: ['remove', 'unload'] },
  },
})

export const minikubeDockerEnv = imageTool('minikube docker-env', {
  usage: 'Run "eval $(minikube docker-env)" to make docker use the node\'s images. -u undoes it.\n',
  commands: {
    '': {
      run: dockerEnv,
      flags: [...defineFlags({ bool: 'u|unset' }), ...defineUnreadFlags({ ignored: 'shell=bash' })],
    },
  },
})

export const kindLoad = imageTool('kind load', {
  usage: 'Usage: kind load docker-image IMAGE… [--name CLUSTER] [--nodes NODE,…]\n',
  commands: {
    'docker-image': {
      run: loadIntoKind,
      flags: defineFlags({ string: 'n|name', strings: 'nodes' }),
    },
  },
})

function runningNodes({ host }: DockerCall): readonly string[] {
  const nodes = host.nodes().flatMap(({ id }) => (host.list(id) ? id : []))
  if (nodes.length === 0) throw new CliFailure('No node is running. Run "minikube start".')
  return nodes
}

function* load(call: DockerCall): Task<number> {
  const { host, flags, process } = call
  const { place, images } = daemonOf(call)
  for (const image of operandsOf(call, 'minikube image load')) {
    checkReference(image)
    const full = fullNameOf(image)
    if (!images.has(full) && !host.registries.resolve(parseImageName(image)).ok) {
      yield* printStatus(process, `The image '${image}' was not found; unable to add it to cache.`)
      return 1
    }
    const places = runningNodes(call).filter(
      (id) => flags.is('overwrite') || !host.list(id)?.has(full),
    )
    if (places.length > 0) setTag(call, { image, places, source: { image, place } })
  }
  return 0
}

function* buildOnNodes(call: DockerCall): Task<void> {
  const { flags } = call
  const [directory = ''] = operandsOf(call, 'minikube image build', 1)
  // Unlike Docker, minikube resolves the Dockerfile's path within the context.
  const file = flags.text('file').replace(/^(?=[^/])/, () => `${directory}/`)
  const buildArgs = flags.list('build-opt').map((option) => {
    if (option.startsWith('build-arg=')) return option.slice('build-arg='.length)
    throw new CliFailure(refusedGap('option', `--build-opt=${option}`))
  })
  const nodes = runningNodes(call)
  for (const place of flags.is('all') ? nodes : [flags.text('node') || nodes[0]!])
    yield* build(call, { place, directory, file, buildArgs })
}

function* list(call: DockerCall): Task<void> {
  const names = runningNodes(call).flatMap((node) => [...(call.host.list(node)?.keys() ?? [])])
  for (const name of [...new Set(names)].sort().reverse()) yield* call.process.print(`${name}\n`)
}

function* remove(call: DockerCall): Task<void> {
  for (const image of operandsOf(call, 'minikube image rm')) {
    const places = runningNodes(call).filter((node) => call.host.list(node)?.has(fullNameOf(image)))
    if (places.length > 0) setTag(call, { image, places })
    else yield* printStatus(call.process, `No such image: ${image}`)
  }
}

function* dockerEnv(call: DockerCall): Task<void> {
  const { host, process, flags } = call
  const [node, second] = host.nodes()
  const variables = Object.entries({
    DOCKER_TLS_VERIFY: '1',
    DOCKER_HOST: daemonUrl(node?.ip ?? ''),
    DOCKER_CERT_PATH: `${process.variables.get('HOME')}/.minikube/certs`,
    MINIKUBE_ACTIVE_DOCKERD: host.clusterName,
  })
  if (flags.is('unset'))
    return yield* process.print(variables.map(([name]) => `unset ${name};\n`).join(''))
  if (second) {
    throw new CliFailure(
      'The docker-env command is incompatible with multi-node clusters. Use "minikube image load".',
    )
  }
  runningNodes(call)
  yield* process.print(`${variables.map(([name, value]) => `export ${name}="${value}"\n`).join('')}
# To point your shell to minikube's docker-daemon, run:
# eval $(minikube -p ${host.clusterName} docker-env)\n`)
}

function* loadIntoKind(call: DockerCall): Task<void> {
  const { host, process, flags } = call
  const images = operandsOf(call, 'kind load docker-image').map((image) => {
    const manifest = host.list(dockerPlace)?.get(fullNameOf(image))
    if (!manifest) throw new CliFailure(`ERROR: image: "${image}" not present locally`)
    return { image, manifest }
  })
  const name = flags.text('name') || process.variables.get('KIND_CLUSTER_NAME') || 'kind'
  if (name !== host.clusterName) throw new CliFailure(`ERROR: no nodes found for cluster "${name}"`)
  const all = host.nodes().map(({ id }) => id)
  const nodes = flags.has('nodes') ? flags.list('nodes') : all
  const unknown = nodes.find((node) => !all.includes(node))
  if (unknown !== undefined) throw new CliFailure(`ERROR: unknown node: "${unknown}"`)
  for (const { image, manifest } of images) {
    const report = (text: string) =>
      printStatus(process, `Image: "${image}" with ID "${digestIn(manifest)}" ${text}`)
    const places = nodes.filter(
      (node) => host.list(node)?.get(fullNameOf(image))?.id !== manifest.id,
    )
    for (const node of places) yield* report(`not yet present on node "${node}", loading...`)
    if (places.length > 0) setTag(call, { image, places, source: { image, place: dockerPlace } })
    else yield* report('found to be already present on all nodes.')
  }
}
