// `kubectl version`. Mirrors `Options.Run` in k8s.io/kubectl/pkg/cmd/version.

import { latestCommit, latestVersion, minorVersion } from '../../../api/machinery/releases'
import { CliFailure } from '../../cobra/failure'
import type { Command } from '../call'
import { interfaceOf } from '../interface/interface'
import { jsonText } from '../printers/json'
import { yamlText } from '../printers/yaml'

interface BuildInfo {
  readonly major?: string
  readonly minor?: string
  readonly gitVersion?: string
}

/**
 * The build information of the kubectl release whose output and behavior these commands reproduce.
 */
const defaultBuild = {
  major: '1',
  minor: minorVersion,
  gitVersion: latestVersion,
  gitCommit: latestCommit,
  gitTreeState: 'clean',
  buildDate: '2026-09-29T20:03:31Z',
  goVersion: 'go1.27.1',
  compiler: 'gc',
  platform: 'linux/amd64',
}
const kustomizeVersion = 'v5.8.1'

/** The largest supported difference between the minor versions of kubectl and the API server. */
const maxMinorVersionSkew = 1

export const version: Command = {
  ...interfaceOf('version'),
  *run(call) {
    const { flags, args } = call
    if (args.length > 0) throw new CliFailure(`extra arguments: [${args.join(' ')}]`)
    const output = flags.text('output')
    if (!['', 'yaml', 'json'].includes(output)) {
      throw new CliFailure("--output must be 'yaml' or 'json'")
    }
    let serverVersion: BuildInfo | undefined
    let failure: CliFailure | undefined
    if (!flags.is('client')) {
      try {
        serverVersion = yield* call.client.request<BuildInfo>({ method: 'GET', path: '/version' })
      } catch (error) {
        if (!(error instanceof CliFailure)) throw error
        failure = error
      }
    }
    const { gitVersion, gitCommit, buildDate, goVersion } = {
      ...defaultBuild,
      ...call.env.build,
    }
    const clientVersion = { ...defaultBuild, gitVersion, gitCommit, buildDate, goVersion }
    const all = { clientVersion, kustomizeVersion, serverVersion }
    if (output === 'yaml') yield* call.print(`${yamlText(all)}\n`)
    else if (output === 'json') yield* call.print(`${jsonText(all, '  ')}\n`)
    else {
      yield* call.print(
        `Client Version: ${clientVersion.gitVersion}\nKustomize Version: ${kustomizeVersion}\n`,
      )
      if (serverVersion) yield* call.print(`Server Version: ${serverVersion.gitVersion}\n`)
    }
    if (failure) throw failure
    const minor = Number.parseInt(serverVersion?.minor ?? clientVersion.minor, 10)
    if (Math.abs(minor - Number(clientVersion.minor)) > maxMinorVersionSkew) {
      yield* call.printError(
        `WARNING: version difference between client (${clientVersion.major}.${clientVersion.minor}) and server (${serverVersion?.major}.${minor}) exceeds the supported minor version skew of +/-${maxMinorVersionSkew}`,
      )
    }
  },
}
