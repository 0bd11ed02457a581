// Finds a server's bind address on its command line, or in its variable.
import { isLoopbackList } from '../../net/bind-address'
import type { Process } from '../../shell/process'

interface BindOptions {
  /** Matches the word before an address. */
  readonly flag?: RegExp
  /** The variable that applies without a flag. */
  readonly variable?: string
  /** The default of `--port`, to which a bare host applies. Undefined if it applies to all ports. */
  readonly port?: number
}

const bind = { flag: /^(-b|--bind)$/ }
const host = { flag: /^--?host$/ }

const optionsByProgram: ReadonlyMap<string, BindOptions> = new Map(
  Object.entries<BindOptions>({
    consul: { flag: /^--?client$/, port: 8500 },
    daphne: bind,
    etcd: { flag: /^--listen-\w+-urls$/, variable: 'ETCD_LISTEN_CLIENT_URLS' },
    fastapi: host,
    flask: { flag: /^(-h|--host)$/, variable: 'FLASK_RUN_HOST' },
    'go-httpbin': { ...host, variable: 'HOST' },
    gunicorn: bind,
    'http.server': bind,
    hypercorn: bind,
    influxd: { flag: /^--http-bind-address$/, variable: 'INFLUXD_HTTP_BIND_ADDRESS' },
    memcached: { flag: /^(-l|--listen)$/ },
    minio: { flag: /^--(console-)?address$/, variable: 'MINIO_ADDRESS' },
    mongod: { flag: /^--bind_ip$/ },
    'nats-server': { flag: /^--?(a|addr|net)$/, port: 4222 },
    php: { flag: /^(-S|--host)$/ },
    podinfo: { ...host, variable: 'PODINFO_HOST', port: 9898 },
    rails: { flag: /^(-b|--binding)$/, variable: 'BINDING' },
    registry: { variable: 'REGISTRY_HTTP_ADDR' },
    runserver: { flag: /^runserver$/ },
    uvicorn: { ...host, variable: 'UVICORN_HOST' },
    vault: { flag: /^--?dev-listen-address$/, variable: 'VAULT_DEV_LISTEN_ADDRESS' },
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
export function bindsLoopback({ args, variables }: Process, port: number): boolean {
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
  const addresses = (sources.find((values) => values.length > 0) ?? [])
    .flatMap((value) => value.split(','))
    .filter((address) => Number(/(?<!:):(\d+)$/.exec(address)?.[1] ?? mainPort) === port)
  return isLoopbackList(addresses.join())
}
