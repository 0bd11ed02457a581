// Docker's commands that build and publish images, and that control the nodes of kind and minikube.

import type { ClusterSpec, InstallerName } from '../../../lab/spec/spec'
import type { Task } from '../../../sim/task'
import type { Gap } from '../../../std/gap'
import { defineFlags } from '../../../std/pflag/flags'
import type { CommandTable } from '../../cobra/command'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import { build } from './build'
import { type DockerCall, daemonOf, imageTool, operandsOf, printStatus } from './call'
import { containerCommands } from './containers'
import { list, pull, push, remove, tag } from './images'

const usage = `This is Kubarium's simulation of Docker. It builds images, and runs no containers of yours.

  docker build -t NAME DIRECTORY   Build an image, also with -f, --build-arg and --target
  docker tag IMAGE NAME            Give an image another name
  docker push USER/NAME            Publish an image in Kubarium's own registry, for the nodes
  docker pull NAME                 Get an image from its registry
  docker images                    List the images on this computer
  docker rmi IMAGE                 Remove an image from this computer

With the presets "kind" and "minikube", the nodes are containers:

  docker ps [-a]                   List them
  docker stop NODE                 Shut one down. There are also kill, start and restart
  docker exec -it NODE bash        Run a shell or a command on one
`

const buildCommand = {
  run: buildAndPush,
  flags: [
    ...defineFlags({
      array: 'build-arg t|tag',
      bool: 'force-rm load no-cache push q|quiet rm',
      string: 'f|file target',
    }),
    ...defineUnreadFlags({
      ignored: 'cache-from= label= pull network= platform= progress= provenance=',
    }),
  ],
}
const transferFlags = [
  ...defineFlags({ bool: 'q|quiet' }),
  ...defineUnreadFlags({ ignored: 'platform=' }),
]
const listCommand = {
  run: list,
  flags: [
    ...defineFlags({ bool: 'a|all q|quiet' }),
    ...defineUnreadFlags({ ignored: 'digests no-trunc format=' }),
    ...defineUnreadFlags({ refused: 'f|filter=' }),
  ],
}
const removeCommand = { run: remove, flags: defineFlags({ bool: 'f|force' }) }
const imageCommands = {
  build: buildCommand,
  pull: { run: pull, flags: transferFlags },
  push: {
    run: (call: DockerCall) => push(call, operandsOf(call, 'docker push', 1)[0]!),
    flags: transferFlags,
  },
  tag: { run: tag },
}

const inGroup = (group: string, table: CommandTable<DockerCall>) =>
  Object.fromEntries(Object.entries(table).map(([name, one]) => [`${group} ${name}`, one]))

const commands: CommandTable<DockerCall> = {
  '': {
    run: (call) => (call.flags.is('version') ? version(call) : call.process.print(usage)),
    flags: defineFlags({ bool: 'v|version' }),
  },
  ...imageCommands,
  ...inGroup('image', imageCommands),
  'builder build': buildCommand,
  'buildx build': buildCommand,
  'image ls': { ...listCommand, aliases: ['list'] },
  'image rm': { ...removeCommand, aliases: ['remove'] },
  images: listCommand,
  login: {
    run: login,
    flags: defineFlags({ bool: 'password-stdin', string: 'p|password u|username' }),
  },
  logout: { run: ({ process }) => process.print('No credentials are stored here.\n') },
  rmi: removeCommand,
  version: { run: version, flags: defineUnreadFlags({ ignored: 'f|format=' }) },
}

const forImages = imageTool('docker', { usage, commands })
const withNodes = imageTool('docker', {
  usage,
  commands: {
    ...commands,
    ...containerCommands,
    ...inGroup('container', containerCommands),
    'container ls': { ...containerCommands.ps, aliases: ['list'] },
  },
})

export const dockerFor = (installer: InstallerName | undefined) =>
  installer === 'kind' || installer === 'minikube' ? withNodes : forImages

export const foreseeGap = (args: readonly string[], { installer }: ClusterSpec): Gap | undefined =>
  dockerFor(installer).foreseeGap(args)

function* buildAndPush(call: DockerCall): Task<void> {
  const { flags } = call
  yield* build(call, {
    directory: operandsOf(call, 'docker buildx build', 1)[0]!,
    place: daemonOf(call).place,
    file: flags.text('file'),
    buildArgs: flags.list('build-arg'),
    target: flags.text('target'),
    noCache: flags.is('no-cache'),
    isQuiet: flags.is('quiet'),
  })
  if (flags.is('push')) for (const image of flags.list('tag')) yield* push(call, image)
}

/** Reads no password, because a run stores everything that is typed. */
function* login({ process }: DockerCall): Task<void> {
  const warning =
    "Kubarium's registries need no password. Don't type a real one, because a shared run includes it."
  yield* printStatus(process, warning)
  yield* process.print('Login Succeeded\n')
}

function version({ process }: DockerCall): Task<void> {
  return process.print("Docker version: none, this is Kubarium's simulation\n")
}
