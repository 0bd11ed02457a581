import type { Task } from '../../../sim/task'
import { guessedGap } from '../../../std/gap'
import type { HttpRequest } from '../../net/network'
import type { Process } from '../../shell/process'
import { bindsLoopback } from '../servers/bind-options'
import { skippedGap } from '../servers/gaps'
import { pathOf, sniffTextType, textResponse } from '../servers/http'
import { Server, simulateStartup } from '../servers/server'
import { guess, runUnknownProgram } from '../stand-ins/guess'
import { describedProgramName, guessedResponse } from '../stand-ins/guessed-service'
import { skipWork } from '../stand-ins/typed-command'
import { listenAddressOf } from './listen-call'
import { allRoutesOf } from './route-list'
import { literalRoutesOf } from './routes'

/** Matches the subcommands of Django and Flask that run before the server, and end. */
const preparation =
  /(manage\.py|flask) (db|(make)?migrat\w+|collectstatic|createsuperuser|loaddata)\b/

/**
 * Simulates a program from its source. If that or `explicitPort` gives its port, it listens only
 * there. Otherwise `guess` runs, as for any unknown program.
 */
export function* serveScript(process: Process, source: string, explicitPort = 0): Task<number> {
  const { computer, files, variables, args } = process
  if (computer.program(describedProgramName)) return yield* guess(process)
  const line = args.join(' ')
  const [step] = preparation.exec(line) ?? []
  if (step)
    return yield* skipWork(
      process,
      skippedGap('program', step, `${step} succeeds. It isn't simulated`),
    )
  const code = source.replace(/^[ \t]*(#.*|\/\/.*|\/\*[\s\S]*?\*\/)/gm, '')
  const unset = files.exists('.env') || /dotenv/i.test(code) ? undefined : ''
  // A server such as gunicorn imports the script, and so skips the script's own call.
  const { port, isLoopbackOnly } = explicitPort
    ? { port: explicitPort, isLoopbackOnly: bindsLoopback(process, explicitPort) }
    : listenAddressOf(code, (name) => variables.get(name) ?? unset)
  // A script that is started beside the server, as by a probe, is no second server.
  if (!port && computer.network.sockets.length > 0 && computer.fallback?.isExec(process))
    return yield* runUnknownProgram(process)
  if (!port) return yield* guess(process, process, isLoopbackOnly)
  const gap = guessedGap(
    'program',
    line,
    `kubarium: this code isn't simulated. A stand-in listens on its port, ${port}.\n`,
  )
  computer.recordGuessedProgram?.(gap)
  yield* simulateStartup(process, 20, 300)
  const server = new Server(process)
  const routes = literalRoutesOf(code, computer.hostname)
  const http = (request: HttpRequest) => {
    const isRead = request.method === 'GET' || request.method === 'HEAD'
    const body = (isRead ? routes.get(pathOf(request)) : undefined) ?? routes.get('*')
    if (body === undefined) return guessedResponse(computer, port, request)
    return textResponse(body, 200, { 'Content-Type': contentTypeOf(code, body) })
  }
  const service = { name: 'script', isLoopbackOnly, http, routes: allRoutesOf(code) }
  if (!server.listenWithCalls(port, service)) {
    yield* process.errors.write(`Error: listen EADDRINUSE: address already in use :::${port}\n`)
    return 1
  }
  yield* process.print(gap.notice)
  server.exitOnSignal(['INT'], 130)
  return yield* server.run()
}

/** Returns the type that a script sets, or else its framework's default. */
function contentTypeOf(code: string, body: string): string {
  const stated = /content-type['"]\s*[:,]\s*['"]([^'"\n]+)/i.exec(code)?.[1]
  if (stated) return stated
  if (body.startsWith('{"')) return 'application/json'
  const isHtml = /\bFlask\(|\bres(ponse)?\.send\(/.test(code)
  return isHtml ? 'text/html; charset=utf-8' : sniffTextType(body)
}
