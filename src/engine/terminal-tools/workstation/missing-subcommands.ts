// The subcommands that the real Docker, kind and minikube have, and that the simulation lacks on at
// least one preset. Any other unknown word gets the real program's error.
import { optionNames } from '../../api/machinery/not-simulated'
import { type Gap, refusedGap } from '../../std/gap'
import { CliFailure } from '../cobra/failure'

const missing: readonly (readonly [group: string, names: string, advice?: string])[] = [
  ['docker', 'compose', 'Write a Deployment and a Service for each of its services.'],
  [
    'docker',
    'container create exec kill logs ps restart rm run start stop',
    'Start a container with "kubectl run", and manage it with kubectl.',
  ],
  ['docker', 'cp', 'Copy files to a node with "scp FILE NODE:PATH".'],
  ['docker', 'pause unpause', 'Power a node off on the stage, or cut its links.'],
  [
    'docker',
    `attach bake checkpoint commit completion config context debug desktop diff events export history
    import info init inspect load manifest model network node plugin port prune rename save sbom scan
    scout search secret service stack stats swarm system top trust update volume wait`,
  ],
  ['docker image', 'history import inspect load prune save'],
  ['docker buildx', 'bake create du history imagetools inspect ls prune rm stop use version'],
  ['kind', 'build completion'],
  ['kind export', 'logs'],
  ['kind load', 'image-archive'],
  ['minikube', 'dashboard', "The page's stage and tables show the same objects."],
  ['minikube', 'stop pause unpause', 'Pause the clock, or power machines off on the stage.'],
  ['minikube', 'delete profile', 'Choose "New cluster" in the page to create another cluster.'],
  ['minikube', 'cache podman-env', 'Use "minikube image load".'],
  ['minikube', 'mount cp', 'Copy files to a node with "scp FILE NODE:PATH".'],
  ['minikube', 'logs', 'Run "minikube ssh", and then "journalctl -u kubelet".'],
  ['minikube', 'update-context', "The cluster's address never changes."],
  ['minikube', 'completion license options ssh-host ssh-key update-check'],
  ['minikube addons', 'configure images open'],
  ['minikube image', 'pull push save tag'],
]

/** The subcommands that only show something, in each group that has them. */
const displayOnly = optionNames(`completion dashboard diff du events history images info license log
  logs ls open options ps search show stats status top update-check version`)

/** The failure of a subcommand that isn't simulated. It has the exit code of a missing program. */
export function missingSubcommand(command: string, instead: string): CliFailure {
  const gap = refusedGap('program', command, `Kubarium doesn't simulate "${command}". ${instead}`)
  const isDisplayOnly = displayOnly.includes(command.replace(/.* /, ''))
  return new CliFailure({ ...gap, isDisplayOnly }, 127)
}

/** Undefined if the real program doesn't have the subcommand either. */
export function subcommandGap(path: string, word: string): Gap | undefined {
  const group = path.replace(' container', '').replace('builder', 'buildx')
  const row = missing.find(([name, names]) => name === group && optionNames(names).includes(word))
  const help = `Run "${path.replace(/ .*/, '')} help" for the commands that work.`
  return row && missingSubcommand(`${path} ${word}`, row[2] ?? help).gap
}

/** Throws for a word that is none of a group's subcommands here. */
export function refuseSubcommand(word: string, { path }: { readonly path: string }): never {
  const gap = subcommandGap(path, word)
  if (gap) throw new CliFailure(gap, 127)
  throw new CliFailure(
    path.startsWith('docker')
      ? `docker: unknown command: ${path} ${word}\n\nRun '${path} --help' for more information`
      : `unknown command "${word}" for "${path}"`,
  )
}
