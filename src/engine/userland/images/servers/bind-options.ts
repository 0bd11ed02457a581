// Finds a server's bind address on its command line, or in its variable.

import { isLoopbackList } from '../../net/bind-address'
import type { Process } from '../../shell/process'
import { readText } from './data-files'

interface BindOptions {
  /** Matches the word before an address. */
  readonly flag?: RegExp
  /** The variable that applies without a flag. */
  readonly variable?: string
  /** The default of `--port`, to which a bare host applies. Undefined if it applies to all ports. */
  readonly port?: number
  /** Matches the command lines that serve on a loopback address unless they are given another. */
  readonly loopbackCommand?: RegExp
  /** Matches the arguments, `NAME=value` variables and file names that may change that default. */
  readonly override?: RegExp
}

const bind = { flag: /^(-b|--bind)$/ }
const host = { flag: /^--?host$/ }

const pythonApp = { loopbackCommand: / [\w.]+:[a-z_]|wsgi/i }

const optionsByProgram: ReadonlyMap<string, BindOptions> = new Map(
  Object.entries<BindOptions>({
    consul: { flag: /^--?client$/, port: 8500 },
    daphne: { ...bind, ...pythonApp, override: /^(-e|--endpoint)/ },
    etcd: { flag: /^--listen-\w+-urls$/, variable: 'ETCD_LISTEN_CLIENT_URLS' },
    fastapi: { ...host, loopbackCommand: / dev\b/ },
    flask: {
      flag: /^(-h|--host)$/,
      variable: 'FLASK_RUN_HOST',
      loopbackCommand: / run\b/,
      override: /^\.(flask)?env$/,
    },
    'go-httpbin': { ...host, variable: 'HOST' },
    gunicorn: {
      ...bind,
      ...pythonApp,
      override: /^(-c|--config|PORT=|gunicorn\.conf\.py|GUNICORN_CMD_ARGS=.*-c)/,
    },
    'http.server': bind,
    hypercorn: { ...bind, ...pythonApp, override: /^(-c|--config)/ },
    influxd: { flag: /^--http-bind-address$/, variable: 'INFLUXD_HTTP_BIND_ADDRESS' },
    memcached: { flag: /^(-l|--listen)$/ },
    minio: { flag: /^--(console-)?address$/, variable: 'MINIO_ADDRESS' },
    mongod: { flag: /^--bind_ip$/ },
    'nats-server': { flag: /^--?(a|addr|net)$/, port: 4222 },
    ng: { ...host, loopbackCommand: / serve\b/ },
    php: { flag: /^(-S|--host)$/, variable: 'SERVER_HOST', loopbackCommand: /artisan serve/ },
    podinfo: { ...host, variable: 'PODINFO_HOST', port: 9898 },
    rails: {
      flag: /^(-b|--binding)$/,
      variable: 'BINDING',
      loopbackCommand: / s(erver)?\b/,
      override: /^(-e|--environment|RA(ILS|CK)_ENV=(?!dev))/,
    },
    registry: { variable: 'REGISTRY_HTTP_ADDR' },
    runserver: { flag: /^(runserver|--no\w+|--insecure)$/, loopbackCommand: /runserver/ },
    uvicorn: { ...host, variable: 'UVICORN_HOST', ...pythonApp },
    vault: { flag: /^--?dev-listen-address$/, variable: 'VAULT_DEV_LISTEN_ADDRESS' },
    vite: { ...host, override: /^--host/, loopbackCommand: /vite(?! build)/ },
    'waitress-serve': { flag: /^--(host|listen)$/ },
  }),
)

/** Another program's `--host` or `HOST` may name a server that it calls, so they don't count. */
const commonOptions: BindOptions = {
  flag: /^-(.*[-.])?(bind|listen)([-_.]?addr(ess)?)?$/,
  port: 0,
}

/** A program's name can follow a launcher, as in `python -u -m flask` or `bundle exec rails`. */
const commandWordsMax = 4

/** Whether every address that a process's arguments or variables give for a port is a loopback one. */
export function bindsLoopback(process: Process, port: number): boolean {
  const { args, variables } = process
  const names = args.slice(0, commandWordsMax).map((arg) => arg.slice(arg.lastIndexOf('/') + 1))
  const options = names.map((name) => optionsByProgram.get(name)).find(Boolean) ?? commonOptions
  const valuesOf = (flag: RegExp | undefined, line = args) => {
    const words = line.flatMap(
      (arg) => /^(-[\w.-]+(?==)|-\w(?=\d))=?(.*)/.exec(arg)?.slice(1) ?? arg,
    )
    return words.filter((_, at) => flag?.test(words[at - 1] ?? ''))
  }
  const mainPort =
    options.port === undefined ? port : Number(valuesOf(/^--?port$/)[0] ?? options.port)
  const extraArgs = names.includes('gunicorn') ? variables.get('GUNICORN_CMD_ARGS') : undefined
  const sources = [
    valuesOf(options.flag),
    valuesOf(options.flag, extraArgs?.split(' ') ?? []),
    [variables.get(options.variable ?? '') ?? ''],
  ]
  // Django's operand may be only a port, or be left out before a flag.
  const given = sources.find((values) => values.some((value) => !/^(\d\d+|-.*|)$/.test(value)))
  if (!given) return defaultsToLoopback(process, options)
  const addresses = given
    .filter((value) => !value.startsWith('-'))
    .flatMap((value) => value.split(','))
    .filter((address) => Number(/(?<!:):(\d+)$/.exec(address)?.[1] ?? mainPort) === port)
  return isLoopbackList(addresses.join())
}

function defaultsToLoopback(process: Process, { loopbackCommand, override }: BindOptions): boolean {
  const { args, variables, files, computer } = process
  // An unknown image may set the address in a variable or a file of its own.
  if (!loopbackCommand?.test(args.join(' ')) || computer.fallback?.isShellKnown === false)
    return false
  const listed = files.list('.')
  const names = listed.ok ? listed.value : []
  const setsHost = (name: string) =>
    /^(vite\.config\.|angular\.json)/.test(name) && /\bhost\b/.test(readText(files, name) ?? '')
  const settings = [...args, ...names, ...[...variables].map((pair) => pair.join('='))]
  return !names.some(setsHost) && !settings.some((setting) => override?.test(setting))
}
