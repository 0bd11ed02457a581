// WordPress: the installer, a front page with comments, and the image's entrypoint. Everything that
// the site shows comes from its MySQL database.

import { Future, type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { bytesOf } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import { errorText } from '../../files/errno'
import type { HttpRequest, HttpResponse } from '../../net/network'
import type { Process } from '../../shell/process'
import { queryMysql } from '../mysql/connector'
import { changeOwnerRecursively, makeDirectories } from '../servers/data-files'
import { replaceProcess } from '../servers/execute'
import { recordPlaceholder } from '../servers/gaps'
import { escapeHtml, queryOf } from '../servers/http'
import { readEnvOrFile } from '../servers/secret'
import { findEndpoint } from '../servers/unix-socket'
import type { SqlRequest, SqlResponse } from '../sql/server'
import { type PhpScript, phpPage } from './script'

const webUser = { uid: 33, gid: 33 }
const documentRoot = '/var/www/html'
const configPath = `${documentRoot}/wp-config.php`
const setupPath = '/wp-admin/setup-config.php'
export const wordpressSourceDirectory = '/usr/src/wordpress'

const quoteSql = (text = '') => `'${text.replaceAll("'", "''")}'`

const page = (title: string, body: string, status = 200) =>
  phpPage(
    bytesOf(
      `<!DOCTYPE html>\n<html lang="en-US">\n<head>\n<title>${title}</title>\n</head>\n<body>\n${body}\n</body>\n</html>\n`,
    ),
    status,
  )
const errorPage = (text: string, status: number) =>
  page('WordPress &rsaquo; Error', `<p>${text}</p>`, status)
const installerPage = (body: string) => page('WordPress &rsaquo; Installation', body)
const redirect = ({ headers }: HttpRequest, path: string) =>
  phpPage('', 302, { Location: `http://${headers.host ?? 'localhost'}${path}` })

const databaseErrorPage = page(
  'Database Error',
  '<h1>Error establishing a database connection</h1>',
  500,
)

const siteQuery = `SELECT option_value FROM wp_options WHERE option_name = 'blogname';
SELECT post_title, post_content FROM wp_posts ORDER BY id DESC LIMIT 10;
SELECT comment_author, comment_content FROM wp_comments ORDER BY comment_id DESC LIMIT 50`

const installSql = (title: string | undefined, user: string | undefined) => `
CREATE TABLE wp_options (option_id bigint auto_increment primary key, option_name varchar(191), option_value longtext);
CREATE TABLE IF NOT EXISTS wp_users (id bigint auto_increment primary key, user_login varchar(60));
CREATE TABLE IF NOT EXISTS wp_posts (id bigint auto_increment primary key, post_title text, post_content longtext);
CREATE TABLE IF NOT EXISTS wp_comments (comment_id bigint auto_increment primary key, comment_author tinytext, comment_content text);
INSERT INTO wp_options (option_name, option_value) VALUES ('blogname', ${quoteSql(title)});
INSERT INTO wp_users (user_login) VALUES (${quoteSql(user)});
INSERT INTO wp_posts (post_title, post_content) VALUES ('Hello world!', 'Welcome to WordPress. This is your first post. Edit or delete it, then start writing!')`

const installForm = `<h1>Welcome</h1>
<form method="post" action="install.php?step=2">
<p><label>Site Title <input name="weblog_title"></label></p>
<p><label>Username <input name="user_name"></label></p>
<input type="submit" value="Install WordPress">
</form>`

const setting = (process: Process, name: string, defaultValue: string) =>
  readEnvOrFile(process, `WORDPRESS_DB_${name}`) || defaultValue

const databaseOf = (process: Process) => setting(process, 'NAME', 'wordpress')

function send(process: Process, database: string, sql: string): Future<SqlResponse> {
  // For PHP, `localhost` is a socket, whose path may follow a colon.
  const [address = '', path = '/tmp/mysql.sock'] = setting(process, 'HOST', 'mysql').split(
    /:(?=\/)/,
  )
  const [host = '', port = '3306'] = address.split(':')
  const socket = host === '' || host === 'localhost' ? path : undefined
  const target = findEndpoint(process, socket, { host, port: Number(port) })
  if (!target.ok) {
    return Future.resolved({ results: [], database, refused: '2002: No such file or directory' })
  }
  const request: SqlRequest = {
    user: setting(process, 'USER', 'example username'),
    password: setting(process, 'PASSWORD', 'example password'),
    database,
    sql,
  }
  const response = new Future<SqlResponse>()
  queryMysql(process, { ...target.value, request }, (result) => response.resolve(result))
  return response
}

/** Runs SQL in the site's database, and responds with WordPress's error page if it can't connect. */
function query(
  process: Process,
  sql: string,
  respond: (result: SqlResponse) => HttpResponse,
): Future<HttpResponse> {
  const response = new Future<HttpResponse>()
  send(process, databaseOf(process), sql).onDone((result) => {
    const isUsable = result.refused === undefined && result.fault?.kind !== 'write'
    response.resolve(isUsable ? respond(result) : databaseErrorPage)
  })
  return response
}

/** Wraps a page of the site, which redirects to the installer while the database has no tables. */
const sitePage =
  (
    sqlOf: (request: HttpRequest) => string,
    respond: (result: SqlResponse, request: HttpRequest, process: Process) => HttpResponse,
  ): PhpScript =>
  (process, request) =>
    query(process, sqlOf(request), (result) =>
      result.fault ? redirect(request, '/wp-admin/install.php') : respond(result, request, process),
    )

const frontPage = sitePage(
  () => siteQuery,
  ({ results: [options, posts, comments] }) => {
    const title = escapeHtml(options?.rows?.[0]?.[0])
    const lines = [
      `<h1>${title}</h1>`,
      ...(posts?.rows ?? []).map(
        ([name, text]) => `<h2>${escapeHtml(name)}</h2>\n<p>${escapeHtml(text)}</p>`,
      ),
      ...(comments?.rows ?? []).map(
        ([name, text]) => `<p class="comment">${escapeHtml(name)}: ${escapeHtml(text)}</p>`,
      ),
    ]
    return page(title, lines.join('\n'))
  },
)

const adminPage = sitePage(
  () => siteQuery,
  (_result, { path }, { computer }) =>
    errorPage(
      computer.recordGap(refusedGap('operand', path, "The dashboard isn't simulated.")),
      501,
    ),
)

/** Probes request this page, so it responds with 200. */
const loginPage = sitePage(
  () => siteQuery,
  (_result, request, { computer }) => {
    recordPlaceholder(computer, request)
    return page('Log In', `<p>The login isn't simulated.</p>`)
  },
)

const saveComment = sitePage(
  (request) => {
    const form = queryOf(request)
    const values = `${quoteSql(form.get('author') || 'Anonymous')}, ${quoteSql(form.get('comment'))}`
    return `INSERT INTO wp_comments (comment_author, comment_content) VALUES (${values})`
  },
  (_, request) => redirect(request, '/'),
)

const postComment: PhpScript = (process, request) => {
  if (request.method !== 'POST') return phpPage('', 405, { Allow: 'POST' })
  if (!queryOf(request).get('comment')) return errorPage('Please type your comment text.', 200)
  return saveComment(process, request)
}

const install: PhpScript = (process, request) => {
  const form = queryOf(request)
  const isSubmitted = form.get('step') === '2'
  const sql = isSubmitted ? installSql(form.get('weblog_title'), form.get('user_name')) : siteQuery
  return query(process, sql, ({ fault }) => {
    const wasInstalled = isSubmitted === (fault !== undefined)
    if (wasInstalled) return installerPage('<h1>Already Installed</h1>')
    return installerPage(
      isSubmitted
        ? '<h1>Success!</h1>\n<p>WordPress has been installed. Thank you, and enjoy!</p>'
        : installForm,
    )
  })
}

/** The real page begins a form for the database's address and login, which writes `wp-config.php`. */
const setupPage: PhpScript = ({ computer, files }, request) => {
  const title = 'WordPress &rsaquo; Setup Configuration File'
  if (files.exists(configPath))
    return page(title, '<p>The file <code>wp-config.php</code> already exists.</p>', 409)
  recordPlaceholder(computer, request)
  return page(
    title,
    `<h1>WordPress needs a database</h1>
<p>The real page asks for its host, name, user and password. That form isn't simulated.</p>
<p>Set <code>WORDPRESS_DB_HOST</code> and the other variables in the manifest instead.</p>`,
  )
}

/** WordPress's `wp-load.php`: no script runs without a configuration file. */
const configured =
  (script: PhpScript): PhpScript =>
  (process, request) =>
    process.files.exists(configPath) ? script(process, request) : redirect(request, setupPath)

export const wordpressScripts: { readonly [path: string]: PhpScript } = {
  '/index.php': configured(frontPage),
  '/wp-comments-post.php': configured(postComment),
  '/wp-login.php': configured(loginPage),
  '/wp-admin/index.php': configured(adminPage),
  '/wp-admin/install.php': configured(install),
  [setupPath]: setupPage,
}

/** The image's files below `wordpressSourceDirectory`. */
export const wordpressFiles: readonly string[] = [
  ...Object.keys(wordpressScripts),
  '/wp-config-sample.php',
  '/wp-content/index.php',
  '/wp-includes/images/blank.gif',
  '/license.txt',
  '/readme.html',
]

const connectionTries = 10
const connectionPause = seconds(3)

/** Creates the site's database unless it exists. Returns false if the server stays out of reach. */
function* createDatabase(process: Process): Task<boolean> {
  const sql = `CREATE DATABASE IF NOT EXISTS \`${databaseOf(process)}\``
  for (let tries = 1; ; tries++) {
    const { refused } = yield* wait(send(process, '', sql))
    if (refused === undefined) return true
    yield* process.errors.write(`\nMySQL Connection Error: ${refused}\n`)
    if (tries === connectionTries) return false
    yield* wait(process.computer.sleep(connectionPause))
  }
}

/**
 * The image's `docker-entrypoint.sh`: copies WordPress into a document root that doesn't have it, and
 * writes `wp-config.php` if a variable configures WordPress.
 * Before version 5.7, it also makes root the default user, and creates the database.
 */
export function* wordpressEntrypoint(process: Process, version: string): Task<number> {
  const { files, args, errors, variables } = process
  const command = args.slice(1)
  const isServer = /^(apache2|php-fpm)/.test(command[0] ?? '')
  if (isServer && !files.exists(`${documentRoot}/index.php`)) {
    yield* errors.write(`WordPress not found in ${documentRoot} - copying now...\n`)
    const existing = files.list(documentRoot)
    if (existing.ok && existing.value.length > 0) {
      yield* errors.write(`WARNING: ${documentRoot} is not empty! (copying anyhow)\n`)
    }
    // An image that builds on this one may add its own configuration.
    const own = ['/wp-config.php'].filter((path) => files.exists(wordpressSourceDirectory + path))
    for (const path of [...wordpressFiles, ...own]) {
      const source = files.read(wordpressSourceDirectory + path)
      makeDirectories(files, documentRoot + path.slice(0, path.lastIndexOf('/')))
      const copied = source.ok ? files.write(documentRoot + path, source.value) : source
      if (copied.ok) continue
      yield* errors.write(`tar: .${path}: Cannot open: ${errorText(copied.error)}\n`)
      return 2
    }
    if (files.user.uid === 0) changeOwnerRecursively(files, documentRoot, webUser)
    yield* errors.write(`Complete! WordPress has been successfully copied to ${documentRoot}\n`)
  }
  const isOld = /^([34]|5\.[0-6])\b/.test(version)
  // Since version 5.7, the variables that a pod gets for a Service named `wordpress` count too.
  const prefix = isOld ? 'WORDPRESS_DB_' : 'WORDPRESS_'
  const names = [...variables.keys()].filter((name) => name.startsWith(prefix)).sort()
  const isConfigured = isServer && names.length > 0
  if (isConfigured && !files.exists(configPath)) {
    if (!isOld) {
      yield* errors.write(
        `No 'wp-config.php' found in ${documentRoot}, but 'WORDPRESS_...' variables supplied; copying 'wp-config-docker.php' (${names.join(' ')})\n`,
      )
    }
    const written = files.write(configPath, '<?php\n')
    if (!written.ok) {
      yield* errors.write(`${args[0]}: wp-config.php: ${errorText(written.error)}\n`)
      return 1
    }
  }
  if (isConfigured && isOld) {
    variables.set('WORDPRESS_DB_USER', setting(process, 'USER', 'root'))
    const isReached = yield* createDatabase(process)
    // Version 5 starts without its database.
    if (!isReached && !version.startsWith('5')) return 1
  }
  return yield* replaceProcess(process, command)
}
