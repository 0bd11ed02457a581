import { Future } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { secretOf } from '../servers/secret'
import type { SqlAnswer, SqlQuestion } from '../sql/server'
import { type PhpScript, phpPage } from './script'

const patience = seconds(60)

const page = (title: string, body: string, status = 200) =>
  phpPage(
    `<!DOCTYPE html>\n<html lang="en-US">\n<head>\n<title>${title}</title>\n</head>\n<body>\n${body}\n</body>\n</html>\n`,
    status,
  )

const noDatabase = page('Database Error', '<h1>Error establishing a database connection</h1>', 500)

/**
 * Wraps a WordPress page so that it first connects to MySQL, and returns WordPress's database error
 * page if that fails.
 */
const withDatabase =
  (answer: (host: string) => HttpResponse): PhpScript =>
  (process, { headers }) => {
    const [host = '', port = '3306'] = setting(process, 'HOST', 'mysql').split(':')
    const question: SqlQuestion = {
      user: setting(process, 'USER', 'example username'),
      password: setting(process, 'PASSWORD', 'example password'),
      database: setting(process, 'NAME', 'wordpress'),
      sql: 'SELECT 1',
    }
    const talk = { protocol: 'mysql', session: '', text: JSON.stringify(question) }
    const given = new Future<HttpResponse>()
    const { network } = process.computer
    network.talk(host, Number(port), talk, patience).onDone((outcome) => {
      const told = outcome.ok && outcome.value !== '' ? outcome.value : undefined
      const { refused } = told ? (JSON.parse(told) as SqlAnswer) : { refused: 'no answer' }
      given.resolve(refused === undefined ? answer(headers.host ?? 'localhost') : noDatabase)
    })
    return given
  }

const setting = (process: Process, name: string, usual: string) =>
  secretOf(process, `WORDPRESS_DB_${name}`) || usual

/**
 * Redirects to the installation page, as every page does on a WordPress site that is not installed
 * yet.
 */
const toInstallation = withDatabase((host) =>
  phpPage('', 302, { Location: `http://${host}/wp-admin/install.php` }),
)

export const wordpressScripts: { readonly [path: string]: PhpScript } = {
  '/index.php': toInstallation,
  '/wp-login.php': toInstallation,
  '/wp-admin/index.php': toInstallation,
  '/wp-admin/install.php': withDatabase(() =>
    page('WordPress &rsaquo; Installation', '<h1>Welcome</h1>'),
  ),
}
