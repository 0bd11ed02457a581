import type { Task } from '../../../sim/task'
import { reportUnsimulated } from '../../shell/options'
import type { Process } from '../../shell/process'
import { goStress } from '../programs/go-stress'
import { agnhostSupport, flagsOf, unsimulatedNames } from '../servers/option-support'
import { auditProxy } from './audit-proxy'
import { consumerController } from './consumer-controller'
import { guestbook } from './guestbook'
import { issuerDiscovery } from './issuer-discovery'
import { mounttest } from './mounttest'
import { net } from './net'
import { netexec } from './netexec'
import { nettest } from './nettest'
import { portForwardTester } from './port-forward-tester'
import {
  connect,
  dnsServerList,
  dnsSuffix,
  effectiveUser,
  entrypointTester,
  etcHosts,
  fakeGitServer,
  grpcHealthChecking,
  inClusterClient,
  liveness,
  logsGenerator,
  pause,
  porter,
  serveHostname,
  testWebserver,
} from './subcommands'
import { conversionWebhook, webhook } from './webhook'

const subcommands: {
  readonly [name: string]: (process: Process, args: readonly string[]) => Task<number>
} = {
  'audit-proxy': auditProxy,
  connect,
  'crd-conversion-webhook': conversionWebhook,
  'dns-server-list': dnsServerList,
  'dns-suffix': dnsSuffix,
  'entrypoint-tester': entrypointTester,
  'etc-hosts': etcHosts,
  'fake-gitserver': fakeGitServer,
  'grpc-health-checking': grpcHealthChecking,
  guestbook,
  'test-service-account-issuer-discovery': issuerDiscovery,
  inclusterclient: inClusterClient,
  liveness,
  'logs-generator': logsGenerator,
  mounttest,
  net,
  netexec,
  nettest,
  nonewprivs: effectiveUser,
  pause,
  'port-forward-tester': portForwardTester,
  porter,
  'resource-consumer-controller': consumerController,
  'serve-hostname': serveHostname,
  stress: goStress,
  'test-webserver': testWebserver,
  webhook,
}

/**
 * `agnhost`, the Kubernetes e2e test binary (`test/images/agnhost`). Dispatches to one of its
 * subcommands.
 */
export const agnhost = (process: Process): Task<number> =>
  runAgnhost(process, process.args.slice(1))

export function* runAgnhost(process: Process, argv: readonly string[]): Task<number> {
  const nameIndex = argv.findIndex((arg) => !arg.startsWith('-'))
  const [name, args] = [argv[nameIndex], argv.filter((_, i) => i !== nameIndex)]
  if (name === undefined || name === 'help') {
    const names = Object.keys(subcommands).map((item) => `  ${item}\n`)
    yield* process.print(`Usage:\n  app [command]\n\nAvailable Commands:\n${names.join('')}`)
    return 0
  }
  const subcommand = Object.hasOwn(subcommands, name) ? subcommands[name] : undefined
  if (subcommand) {
    // Go's runtime installs its own handlers, so SIGTERM and SIGINT terminate the program even as
    // PID 1.
    if (process.pid === 1)
      for (const signal of ['TERM', 'INT'] as const) process.handle(signal, () => process.exit(2))
    const flags = flagsOf(args).filter(([flag = '']) => /^--(?!new_file_\d)/.test(flag))
    const given = flags.map(([flag = '', ...values]) => [flag.slice(2), ...values])
    yield* reportUnsimulated(process, unsimulatedNames(given, agnhostSupport), 'flag')
    return yield* subcommand(process, args)
  }
  yield* process.errors.write(
    `Error: unknown command "${name}" for "app"\nRun 'app --help' for usage.\n`,
  )
  return 1
}
