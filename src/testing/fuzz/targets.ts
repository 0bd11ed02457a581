// Each fuzz target parses an input and uses the result. It throws only if the input is neither
// accepted nor rejected with a clear error.

import type { ClusterRecords } from '#engine/add-ons/coredns/cluster-records'
import { configure, handlerForPort } from '#engine/add-ons/coredns/configuration'
import { parseCorefile } from '#engine/add-ons/coredns/corefile'
import { knownDirectives } from '#engine/add-ons/coredns/directives'
import { packetOf } from '#engine/add-ons/coredns/packet'
import { afterReply, type DnsQuery, type PluginDeps } from '#engine/add-ons/coredns/plugin'
import { CorefileError } from '#engine/add-ons/coredns/tokens'
import { findByPath } from '#engine/api/json-path/evaluate'
import { JsonPathError } from '#engine/api/json-path/syntax'
import { buildImage } from '#engine/node/runtime/build/build-image'
import { parseImageName } from '#engine/node/runtime/images/image-name'
import { UserImages } from '#engine/node/runtime/images/user-images'
import { userland } from '#engine/node/runtime/userland'
import type { ProcessFactory } from '#engine/sim/process'
import { Simulation } from '#engine/sim/simulation'
import { Future } from '#engine/sim/task'
import { minutes } from '#engine/sim/time'
import { assert } from '#engine/std/assert'
import { TemplateError } from '#engine/std/go-template/syntax'
import { Expression } from '#engine/std/regex/expression'
import { globMatcher } from '#engine/std/regex/glob'
import { goTemplatePrinter } from '#engine/terminal-tools/kubectl/printers/go-template'
import { pathText } from '#engine/terminal-tools/kubectl/printers/json-path'
import { newDnsQuery } from '#engine/userland/dns/message'
import { root } from '#engine/userland/files/user'
import { findImage } from '#engine/userland/images/catalogue'
import { networkPrograms } from '../../engine/userland/shell/programs/network'
import { ImageComputer } from '../fixtures/image-computer'
import * as samples from './samples'

interface Target {
  readonly samples: readonly string[]
  /** Parses and uses the input. Returns true if it was accepted, and false if it was rejected. */
  run(input: string): boolean
}

/**
 * Returns false if the action throws the parser's own error type with a message, and true if it
 * succeeds. Other errors propagate.
 */
function accepts(rejection: new () => Error, action: () => unknown): boolean {
  try {
    action()
    return true
  } catch (error) {
    if (error instanceof rejection && error.message !== '') return false
    throw error
  }
}

const names = ['www.example.org.', 'ip-7.example.org.', 'x.apps.example.org.', 'www.old.', 'a.a.']

function serveNames(text: string, zone: string): void {
  const files = new Map([
    ['/etc/resolv.conf', 'nameserver 9.9.9.9'],
    ['/etc/hosts', '10.0.0.7 own'],
    ['/db', zone],
  ])
  const deps: PluginDeps = {
    monotonic: () => 0,
    wall: () => 0,
    random: () => 0,
    log: () => {},
    recordGap: ({ notice }) => notice,
    fail: () => {},
    addresses: () => ['10.244.0.2'],
    read: (path) => files.get(path),
    exchange: () => new Future(),
    cluster: {} as ClusterRecords,
  }
  const source = {
    file: 'Corefile',
    text,
    allowedDirectives: knownDirectives,
    variables: { PORT: '53' },
  }
  const blocks = parseCorefile({ ...source, read: deps.read })
  const { servers, hasKubernetes } = configure(blocks, deps, 53)
  // Skip the queries if the Corefile uses CoreDNS's kubernetes plugin, which needs an API server.
  for (const name of hasKubernetes ? [] : names) {
    for (const type of ['A', 'ANY']) {
      const message = newDnsQuery(name, type, 7)
      const query: DnsQuery = {
        message,
        name,
        type,
        client: '10.0.0.9',
        port: 9,
        protocol: 'udp',
        size: 40,
      }
      afterReply(handlerForPort(servers, 53)(query), (reply) => {
        packetOf(query, reply)
        return reply
      })
    }
  }
}

function serveHttp(configuration: string): boolean {
  const found = findImage('docker.io/library/nginx', '1.27')
  assert(found.ok, 'there is no nginx image')
  const container = new ImageComputer(found.image, networkPrograms)
  container.computer.files.for(root).write('/etc/nginx/nginx.conf', configuration)
  const nginx = container.start(['/usr/sbin/nginx', '-g', 'daemon off;'])
  container.advance(minutes(1))
  if (nginx.code !== undefined) {
    assert(nginx.stderr.includes('[emerg]'), `nginx exited without a message: ${nginx.stderr}`)
    return false
  }
  const paths = ['/', '/a', '/none', '/api/b?b=%ff', ':81/b/']
  container.run(['curl', ...paths.map((path) => `localhost${path}`)])
  return true
}

function build(dockerfile: string): boolean {
  const images = new UserImages(() => userland)
  const resolve = (name: string) => images.resolve(parseImageName(name))
  let isBuilt: boolean | undefined
  const builder: ProcessFactory = (env) => ({
    start: () => {
      const files = { 'a.txt': 'a', 'src/b': 'b' }
      env.spawn(buildImage(env, { dockerfile, files, resolve })).onDone(({ ok }) => {
        isBuilt = ok
      })
    },
  })
  const sim = new Simulation({ seed: 1, epochMs: 0, latencyMicros: 1 })
  sim
    .addMachine({
      id: 'm',
      ip: '10.0.0.1',
      bootMicros: 0,
      boot: (host) => host.start('build', builder),
    })
    .powerOn()
  sim.runUntil(minutes(600))
  assert(isBuilt !== undefined, 'the build has not ended')
  return isBuilt
}

const object = {
  items: [
    { name: 'web', size: 2.5, ports: [80, 443], labels: { 'a.b/c': 'é' } },
    { name: 'db', size: 0.5, ports: [5432, 5433], labels: null },
  ],
}

function match(source: string): boolean {
  const text = `/${'a'.repeat(40)}b.Aé\n`
  globMatcher(source)(text)
  const kinds = ['basic', 'extended', 'perl', 're2'] as const
  const valid = kinds
    .map((kind) => Expression.compile(source, { kind, ignoreCase: source.length % 2 === 0 }))
    .filter((compiled) => compiled instanceof Expression)
  for (const expression of valid) expression.execWithMatchLimit(text)
  return valid.length > 0
}

export const targets: { readonly [name: string]: Target } = {
  Corefile: {
    samples: samples.corefiles,
    run: (text) => accepts(CorefileError, () => serveNames(text, samples.zoneFiles.join(''))),
  },
  'zone file': {
    samples: samples.zoneFiles,
    run: (zone) => accepts(CorefileError, () => serveNames('. {\nfile /db example.org\n}', zone)),
  },
  'nginx configuration': { samples: samples.nginxConfigurations, run: serveHttp },
  Dockerfile: { samples: samples.dockerfiles, run: build },
  'Go template': {
    samples: samples.goTemplates,
    run: (text) => accepts(TemplateError, () => goTemplatePrinter(text, true)(object)),
  },
  JSONPath: {
    samples: samples.jsonPaths,
    run: (text) =>
      accepts(JsonPathError, () => pathText(findByPath(text, object, { allowsMissing: true }))),
  },
  'regular expression': { samples: samples.regularExpressions, run: match },
}
