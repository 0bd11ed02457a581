// The Flask applications of KodeKloud's courses.
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { Options, parseOptionsInto } from '../../shell/getopt'
import type { Process } from '../../shell/process'
import { queryMysql } from '../mysql/connector'
import { Server } from '../servers/server'
import { errorPage, type FlaskView, serveFlask } from './flask'

export const colorCodes: ReadonlyMap<string, string> = new Map([
  ['red', '#e74c3c'],
  ['green', '#16a085'],
  ['blue', '#2980b9'],
  ['blue2', '#30336b'],
  ['pink', '#be2edd'],
  ['darkblue', '#130f40'],
])

const page = (background: string, content: string): string => `<!doctype html>
<title>Hello from Flask</title>
<body style="background: ${background};"></body>
<div style="color: #e4e4e4; text-align: center;">
  ${content}
</div>`

const greeting = ({ computer }: Process): string => `<h1>Hello from ${computer.hostname}!</h1>`

function colorSource(argument: string | undefined, variable: string | undefined): string {
  if (argument) return 'Color from command line argument'
  if (variable) return 'No Command line argument. Color from environment variable'
  return 'No command line argument or environment variable. Picking a Random Color'
}

/** Shows the color of `--color`, else of `APP_COLOR`, else a random one. */
export function* webappColor(process: Process, args: readonly string[]): Task<number> {
  const { variables, computer } = process
  const options = new Options()
  if (parseOptionsInto(options, args, { short: '', long: { color: ':' } }) || options.operands[0]) {
    yield* process.print('usage: app.py [-h] [--color COLOR]\n')
    yield* process.print(`app.py: error: unrecognized arguments: ${args.join(' ')}\n`)
    return 2
  }
  const names = [...colorCodes.keys()]
  const [argument, variable] = [options.value('color'), variables.get('APP_COLOR')]
  const color = argument || variable || (names[computer.random(names.length)] as string)
  yield* process.print(' This is a sample web application that displays a colored background. \n\n')
  yield* process.print(`${colorSource(argument, variable)} =${color}\n`)
  const code = colorCodes.get(color)
  if (!code) {
    yield* process.print(`Color not supported. Received '${color}' expected one of ${names}\n`)
    return 1
  }
  const server = new Server(process)
  if (!variables.has('VERSION'))
    return yield* serveFlask(server, { '/': (respond) => respond(page(code, greeting(process))) })
  const version = `Application Version: ${variables.get('VERSION')}`
  return yield* serveFlask(server, {
    '/': (respond) => respond(page(code, `${greeting(process)}\n  <h2>${version}</h2>`)),
    '/color': (respond) => respond(color),
    '/version': (respond) => respond(`Hello, ${version}`),
    '/info': (respond) => respond(`Hello, ${version} ; Color: ${color}`),
  })
}

/** Starts after `APP_START_DELAY` seconds, and crashes or freezes on request. */
export function* delayedStart(process: Process): Task<number> {
  const { variables, computer } = process
  const delay = variables.get('APP_START_DELAY')
  if (delay) {
    yield* process.print(`Warming Up Application. Will take ${delay} seconds to finish.\n`)
    if (!/^\d{1,9}$/.test(delay)) {
      yield* process.print(`ValueError: invalid literal for int() with base 10: '${delay}'\n`)
      return 1
    }
    yield* wait(computer.sleep(seconds(Number(delay))))
  }
  yield* process.print('Application Ready!\n')
  const server = new Server(process)
  const message = (text: string) => `Message from ${computer.hostname} : ${text}`
  let isFrozen = false
  const view =
    (html: string): FlaskView =>
    (respond) =>
      isFrozen ? respond(errorPage(500, 'Internal Server Error'), 500) : respond(html)
  return yield* serveFlask(server, {
    '/': view(page('#16a085', greeting(process))),
    '/hostname': view(computer.hostname),
    '/ready': view(message('I am ready!')),
    '/live': view(message('I am live!')),
    '/crash': (respond) => {
      const text = message('Mayday! Mayday! Going to crash!')
      respond(text)
      server.print(`${text}\n`)
      server.enqueue(() => wait(computer.sleep(seconds(0.5))))
      server.exit(0)
    },
    '/freeze': () => {
      isFrozen = true
      server.print(`${message('Bad Code! I am stuck!')}\n`)
    },
  })
}

/** The background and the picture for each value of `APP`. */
const shops: ReadonlyMap<string, readonly [string, string]> = new Map([
  ['apparels', ['#2980b9', 'apparels.jpg']],
  ['video', ['#30336b', 'video.jpg']],
  ['food', ['#30336b', 'macaroon-PVQTF45-low.jpg']],
  ['pay', ['#2980b9', 'a-customer-making-wireless-or-contactless-payment-PSWG6FE-low.jpg']],
])

/** Serves only `/`, so an Ingress must rewrite its paths. The pictures aren't included. */
export function ecommerce(process: Process): Task<number> {
  const errorPicture = 'error_404.png'
  const [color, picture] = shops.get(process.variables.get('APP') ?? '') ?? [
    '#3e169d',
    errorPicture,
  ]
  const pageOf = (name: string) => page(color, `<img src="${name}" alt="${name}">`)
  const home: FlaskView = (respond) => respond(pageOf(picture))
  return serveFlask(new Server(process), { '/': home }, pageOf(errorPicture))
}

/** Connects to MySQL for each request, and shows its settings and the outcome. */
export function webappMysql(process: Process): Task<number> {
  const names = ['DB_Host', 'DB_Database', 'DB_User', 'DB_Password']
  const values = names.map((name) => process.variables.get(name) || undefined)
  const settings = names.map((name, i) => `${name}=${values[i] ?? 'Not Set'}; `).join('')
  const [host = 'localhost', database = 'mysql', user = 'root', password = 'paswrd'] = values
  const request = { database, user, password, sql: '' }
  const details = (error = '') =>
    `<h2> Environment Variables: ${(settings + error).replaceAll('<', '&lt;')} </h2>`
  return serveFlask(new Server(process), {
    '/debug': (respond) => respond(page('#2196f3', details())),
    '/': (respond) =>
      queryMysql(process, { host, port: 3306, request }, ({ refused }) => {
        const outcome = refused ? 'Failed connecting' : 'Successfully connected'
        const content = `<h3> ${outcome} to the MySQL database.</h3>\n  ${details(refused)}`
        respond(page(refused ? '#ff3f3f' : '#39b54b', content))
      }),
  })
}
