// The containers that additions write, and what they know of web servers. `lab/calls` knows databases.
import type { Container } from '../../api/generated/core-v1'
import { shortRepository } from '../../lab/calls/repository-patterns'
import { blank, noted, type Text } from './draft'

interface WebServer {
  readonly port: number
  /** The folder of its pages. */
  readonly root: string
  readonly diskPath: string
  /** Whether it serves only files, so that it answers at `/` and calls no database. */
  readonly isStatic: boolean
}

/** An empty disk would hide the pages, so it goes beside them. */
const staticServer = (port: number, folder: string, pages: string): WebServer => ({
  port,
  root: `${folder}/${pages}`,
  diskPath: `${folder}/data`,
  isStatic: true,
})

export const wordpressWarning =
  'WordPress needs a database. Add MySQL, and then a connection to it.'
const wordpressRoot = '/var/www/html'

const webServers: ReadonlyMap<string, WebServer> = new Map(
  Object.entries({
    nginx: staticServer(80, '/usr/share/nginx', 'html'),
    'nginxinc/nginx-unprivileged': staticServer(8080, '/usr/share/nginx', 'html'),
    httpd: staticServer(80, '/usr/local/apache2', 'htdocs'),
    wordpress: { port: 80, root: wordpressRoot, diskPath: wordpressRoot, isStatic: false },
  }),
)

export const repositoryOf = ({ image = '' }: Container): string => shortRepository(image)

/** Undefined for another image, and if a command or a variant replaces the web server. */
export function webServerOf(container: Container): WebServer | undefined {
  const isReplaced =
    container.command || container.args || /:.*\b(fpm|cli)\b/.test(`${container.image}`)
  return isReplaced ? undefined : webServers.get(repositoryOf(container))
}

export const listening = (containerPort: unknown, note = 'The port on which it listens') =>
  noted(note, [{ containerPort }])

export const nginx = () => ({ name: 'nginx', image: blank('nginx:1.28'), ports: listening(80) })

export const shell = (name: Text, script: string) => ({
  name,
  image: blank('busybox:1.37'),
  command: noted('What the container runs', ['sh', '-c', blank(script)]),
})

export const endless = (text: string): string => `while true; do echo ${text}; sleep 10; done`
