// kubectl's `HandlePluginCommand`.
import { optionNames } from '../../api/machinery/not-simulated'
import { type Gap, refusedGap } from '../../std/gap'
import type { Environment } from './environment'

const commonPlugins = optionNames(`access-matrix argo cert-manager cnpg convert ctx df-pv gadget
  get-all graph hns images ingress-nginx klock konfig krew kyverno minio neat node-shell ns oidc-login
  popeye rabbitmq rbac-tool resource-capacity score sniff stern tail tree view-allocations
  view-secret virt who-can whoami`)

/** Returns the command line of the plugin in PATH that has the most of the leading words. */
export function findPlugin(
  { files, variables }: Environment,
  args: readonly string[],
): readonly string[] | undefined {
  const directories = variables.get('PATH')?.split(':') ?? []
  let found: readonly string[] | undefined
  let name = 'kubectl'
  for (const [index, word] of args.entries()) {
    if (!/^\w[\w-]*$/.test(word)) break
    name += `-${word.replaceAll('-', '_')}`
    if (directories.some((directory) => files.exists(`${directory}/${name}`)))
      found = [name, ...args.slice(index + 1)]
  }
  return found
}

/** Undefined unless the word names a plugin that courses install. */
export function pluginGap(word: string): Gap | undefined {
  if (!commonPlugins.includes(word)) return undefined
  return refusedGap(
    'program',
    `kubectl ${word}`,
    `unknown command "${word}" for "kubectl". Kubarium doesn't simulate this plugin.`,
  )
}
