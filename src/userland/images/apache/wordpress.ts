import { Future } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { readEnvOrFile } from '../servers/secret'
import type { SqlRequest, SqlResponse } from '../sql/server'
import { type PhpScript, phpPage } from './script'

const databaseTimeout = seconds(60)

const page = (title: string, body: string, status = 200) =>
  phpPage(
    `<!DOCTYPE html>\n<html lang="en-US">\n<head>\n<title>${title}</title>\n</head>\n<body>\n${body}\n</body>\n</html>\n`,
    status,
  )

const databaseErrorPage = page(
  'Database Error',
  '<h1>Error establishing a database connection</h1>',
  500,
)

/**
 * Wraps a WordPress page so that it first connects to MySQL, and returns WordPress's database error
 * page if that fails.
 */
const withDatabase =
  (respond: (host: string) => HttpResponse): PhpScript =>
  (process, { headers }) => {
    const [host = '', port = '3306'] = databaseSetting(process, 'HOST', 'mysql').split(':')
    const request: SqlRequest = {
      user: databaseSetting(process, 'USER', 'example username'),
      password: databaseSetting(process, 'PASSWORD', 'example password'),
      database: databaseSetting(process, 'NAME', 'wordpress'),
      sql: 'SELECT 1',
    }
    const protocolMessage = { protocol: 'mysql', session: '', text: JSON.stringify(request) }
    const response = new Future<HttpResponse>()
    const { network } = process.computer
    network.sendMessage(host, Number(port), protocolMessage, databaseTimeout).onDone((outcome) => {
      const reply = outcome.ok && outcome.value !== '' ? outcome.value : undefined
      const { refused } = reply ? (JSON.parse(reply) as SqlResponse) : { refused: 'no answer' }
      response.resolve(
        refused === undefined ? respond(headers.host ?? 'localhost') : databaseErrorPage,
      )
    })
    return response
  }

const databaseSetting = (process: Process, name: string, defaultValue: string) =>
  readEnvOrFile(process, `WORDPRESS_DB_${name}`) || defaultValue

/**
 * Redirects to the installation page, as every page does on a WordPress site that is not installed
 * yet.
 */
const redirectToInstaller = withDatabase((host) =>
  phpPage('', 302, { Location: `http://${host}/wp-admin/install.php` }),
)

export const wordpressScripts: { readonly [path: string]: PhpScript } = {
  '/index.php': redirectToInstaller,
  '/wp-login.php': redirectToInstaller,
  '/wp-admin/index.php': redirectToInstaller,
  '/wp-admin/install.php': withDatabase(() =>
    page('WordPress &rsaquo; Installation', '<h1>Welcome</h1>'),
  ),
}
